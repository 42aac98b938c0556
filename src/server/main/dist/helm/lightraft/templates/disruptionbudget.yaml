apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "lightraft.name" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: {{ include "lightraft.name" . }}}
