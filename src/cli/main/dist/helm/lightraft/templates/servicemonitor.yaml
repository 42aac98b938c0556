{{- if .Values.serviceMonitor.enabled -}}
{{- $name := include "lightraft.name" . -}}
{{- $secret := required "serviceMonitor.secret must name a Secret with the keys username and password" .Values.serviceMonitor.secret -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  {{- with .Values.serviceMonitor.labels }}
  labels: {{ toJson . }}
  {{- end }}
spec:
  jobLabel: app
  selector:
    matchLabels: {app: {{ $name }}}
  endpoints:
    - port: http
      path: /actuator/prometheus
      interval: {{ .Values.serviceMonitor.interval }}
      basicAuth:
        username: {name: {{ quote $secret }}, key: username}
        password: {name: {{ quote $secret }}, key: password}
      {{- with .Values.tls.clientSecret }}
      scheme: https
      tlsConfig:
        serverName: {{ $name }}-0.{{ $name }}
        {{- if $.Values.tls.clientCa }}
        ca:
          secret: {name: {{ quote . }}, key: ca.crt}
        {{- end }}
      {{- end }}
{{- end }}
