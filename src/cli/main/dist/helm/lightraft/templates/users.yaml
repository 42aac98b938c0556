{{- $name := include "lightraft.name" . -}}
{{- $users := .Values.users -}}
{{- if .Values.serviceMonitor.enabled -}}
{{- $users = prepend $users (dict "secret" .Values.serviceMonitor.secret "role" "metrics") -}}
{{- end -}}
{{- $ca := and .Values.tls.clientSecret .Values.tls.clientCa -}}
{{- if $users -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-users
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-weight: "1" # after the pods were replaced
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- include "lightraft.argoHook" . | nindent 4 }}
spec:
  {{- include "lightraft.jobDeadline" . | nindent 2 }}
  backoffLimit: 1
  template:
    metadata:
      labels: {app: {{ $name }}-users}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- include "lightraft.pod" . | nindent 6 }}
      containers:
        - name: users
          {{- include "lightraft.container" . | nindent 10 }}
          {{- include "lightraft.jobResources" . | nindent 10 }}
          command: [sh, -ec]
          args:
            - |
              text() { tr -d '\r\n' <"/secrets/$1" | sed 's/[\\"]/\\&/g; s/\t/\\t/g'; }
              # Connect to any ready node, but use a host name in the URL that the TLS certificate covers.
              save() {
                printf '{"name":"%s","password":"%s","role":"%s"}' "$(text "$1/username")" "$(text "$1/password")" "$2" |
                  curl -sS --fail-with-body --retry 120 --retry-delay 5 --retry-connrefused --max-time 30 \
                    {{ if $ca }}--cacert /secrets/ca.crt {{ end }}-u "admin:$(tr -d '\r\n' </secrets/admin.password)" -d @- \
                    --connect-to ::{{ $name }}-sql: http{{ if .Values.tls.clientSecret }}s{{ end }}://{{ $name }}-0.{{ $name }}:4001/admin/users
              }
              {{- range $index, $user := $users }}
              save {{ $index }} {{ $user.role }}
              {{- end }}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ include "lightraft.secret" . }}
                  items: [{key: admin.password, path: admin.password}]
              {{- if $ca }}
              - secret:
                  name: {{ quote .Values.tls.clientSecret }}
                  items: [{key: ca.crt, path: ca.crt}]
              {{- end }}
              {{- range $index, $user := $users }}
              - secret:
                  name: {{ quote $user.secret }}
                  items:
                    - {key: username, path: {{ $index }}/username}
                    - {key: password, path: {{ $index }}/password}
              {{- end }}
{{- end }}
