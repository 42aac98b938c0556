{{- define "lightraft.name" -}}
{{- $name := .Values.fullnameOverride | default (ternary .Release.Name (print .Release.Name "-lightraft") (contains "lightraft" .Release.Name)) -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,50}[a-z0-9])?$" $name) -}}
{{- fail (print "the name " $name " must start with a letter, and have at most 52 letters, digits and dashes: set fullnameOverride") -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "lightraft.secret" -}}
{{ .Values.secret | default (include "lightraft.name" .) }}
{{- end }}

{{- define "lightraft.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (ternary (include "lightraft.name" .) "default" .Values.serviceAccount.create) }}
{{- end }}

{{- define "lightraft.pods" -}}
{{- $pods := add .Values.replicas .Values.readReplicas -}}
{{- if gt $pods 100 }}{{ fail "replicas and readReplicas must add up to at most 100" }}{{ end -}}
{{- $pods -}}
{{- end }}

{{/* The settings that all pods of the chart share. */}}
{{- define "lightraft.pod" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- range $key := list "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $key }}
{{ $key }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "lightraft.container" -}}
image: {{ .Values.image | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The container of a node, or of a command that works on its files. */}}
{{- define "lightraft.nodeContainer" -}}
{{ include "lightraft.container" . }}
env:
  - {name: JDK_JAVA_OPTIONS, value: {{ .Values.javaOptions | quote }}}
  {{- range .Values.env }}
  - {{ toJson . }}
  {{- end }}
{{- with .Values.backup.credentialsSecret }}
envFrom:
  - secretRef: {name: {{ quote . }}}
{{- end }}
resources: {{- toYaml .Values.resources | nindent 2 }}
volumeMounts:
  - {name: data, mountPath: /data}
  - {name: config, mountPath: /etc/lightraft, readOnly: true}
  - {name: tmp, mountPath: /tmp}
  {{- if .Values.backup.claim }}
  - {name: backup, mountPath: /backup}
  {{- end }}
{{- end }}

{{- define "lightraft.nodeVolumes" -}}
- name: config
  projected:
    defaultMode: 0440
    sources:
      - configMap: {name: {{ include "lightraft.name" . }}}
      - secret: {name: {{ include "lightraft.secret" . }}}
      {{- range $folder, $secret := dict "client" .Values.tls.clientSecret "peer" .Values.tls.peerSecret }}
      {{- if $secret }}
      - secret:
          name: {{ quote $secret }}
          items:
            - {key: tls.crt, path: {{ $folder }}/tls.crt}
            - {key: tls.key, path: {{ $folder }}/tls.key}
            {{- if or (eq $folder "peer") $.Values.tls.clientCa }}
            - {key: ca.crt, path: {{ $folder }}/ca.crt}
            {{- end }}
      {{- end }}
      {{- end }}
- name: tmp
  emptyDir: {}
{{- with .Values.backup.claim }}
- name: backup
  persistentVolumeClaim: {claimName: {{ quote . }}}
{{- end }}
{{- end }}

{{- define "lightraft.jobResources" -}}
resources:
  requests: {cpu: 10m, memory: 32Mi}
  limits: {memory: 64Mi}
{{- end }}

{{/*
Argo CD would run Helm's hooks only once all pods are healthy, which after a bad update they never are. With a
second phase or wave, its sync would wait for that too. So all Jobs run together with the other resources.
*/}}
{{- define "lightraft.argoHook" -}}
argocd.argoproj.io/hook: Sync
argocd.argoproj.io/sync-wave: "0"
argocd.argoproj.io/hook-delete-policy: BeforeHookCreation,HookSucceeded
{{- end -}}

{{/* A Job that waits for ever would block Argo CD's next sync. Each pod may take ten minutes to start. */}}
{{- define "lightraft.jobDeadline" -}}
activeDeadlineSeconds: {{ include "lightraft.pods" . | int | mul 660 }}
{{- end -}}
