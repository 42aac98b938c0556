{{- $name := include "lightraft.name" . -}}
# Gives each node its name, {{ $name }}-0.{{ $name }} and so on, and resolves to all nodes.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {app: {{ $name }}}
spec:
  clusterIP: None
  # The nodes have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: {{ $name }}}
  ports:
    - {name: rpc, appProtocol: tcp, port: 56453}
---
# For clients.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-sql
  labels: {app: {{ $name }}}
  {{- with .Values.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {app: {{ $name }}}
  ports:
    # Without appProtocol, a service mesh guesses the protocol from the name, or waits for the client to speak first.
    - {name: http, appProtocol: {{ if .Values.tls.clientSecret }}https{{ else }}http{{ end }}, port: 4001}
    - {name: nc, appProtocol: tcp, port: 6453}
