apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "lightraft.name" . }}
spec:
  maxUnavailable: 1
  {{- if lt (int .Values.replicas) 3 }}
  # One broken voter takes all pods out of service here. The budget must not keep an update from repairing it.
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
  selector:
    matchLabels: {app: {{ include "lightraft.name" . }}}
