apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "lightraft.name" . }}
data:
  lightraft.toml: |
    {{- include "lightraft.toml" . | nindent 4 | replace "\n    \n" "\n\n" }}
