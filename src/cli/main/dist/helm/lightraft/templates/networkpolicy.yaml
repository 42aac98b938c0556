{{- if .Values.networkPolicy.enabled -}}
{{- $name := include "lightraft.name" . -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
spec:
  podSelector:
    matchLabels: {app: {{ $name }}}
  policyTypes: [Ingress]
  ingress:
    # Nodes also forward requests to each other's http port.
    - from:
        - podSelector:
            matchLabels: {app: {{ $name }}}
      ports: [{port: 56453}, {port: 4001}]
    - from:
        - podSelector:
            matchLabels: {app: {{ $name }}-users}
        {{- range .Values.networkPolicy.clients }}
        - {{ toJson . }}
        {{- end }}
      ports: [{port: 4001}, {port: 6453}]
{{- end }}
