{{- if .Values.serviceAccount.create -}}
# Has no rights in Kubernetes. Give it a cloud role for backups to S3.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "lightraft.serviceAccount" . }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
{{- end }}
