{{/* The keys of a map, as TOML. */}}
{{- define "lightraft.keys" -}}
{{- range $key, $value := . }}
{{ $key }} = {{ toJson $value }}
{{- end }}
{{- end }}

{{- define "lightraft.toml" -}}
{{- $name := include "lightraft.name" . -}}
{{- $namespace := .Release.Namespace -}}
[cluster]
name = {{ .Values.clusterName | default $name | toJson }}
{{- if not .Values.tls.peerSecret }}
secretFile = "/etc/lightraft/cluster.secret"
{{- end }}
adminPasswordFile = "/etc/lightraft/admin.password"

[[nodes]]
count = {{ int .Values.replicas }}
{{- if .Values.readReplicas }}
readReplicas = true
{{- end }}
host = "{{ $name }}-%d.{{ $name }}"
clientBindPort = 6453
rpcBindPort = 56453
httpBindPort = 4001

[http]
{{- $hosts := list $name (print $name "-sql") }}
{{- range until (include "lightraft.pods" . | int) }}
{{- $hosts = append $hosts (printf "%s-%d.%s" $name . $name) }}
{{- end }}
allowedHosts = [
{{- range $hosts }}
  "{{ . }}", "{{ . }}.{{ $namespace }}", "{{ . }}.{{ $namespace }}.svc",
  "{{ . }}.{{ $namespace }}.svc.{{ $.Values.clusterDomain }}",
{{- end }}
{{- range concat .Values.allowedHosts (.Values.config.http.allowedHosts | default list) }}
  {{ toJson . }},
{{- end }}
]
{{- include "lightraft.keys" (omit .Values.config.http "allowedHosts") }}

[driver]
name = "sqlite"
pathPrefix = "/data/lightraft"
{{- include "lightraft.keys" .Values.config.driver }}
{{- range $block := list "limits" "raft" }}
{{- with get $.Values.config $block }}

[{{ $block }}]
{{- include "lightraft.keys" . }}
{{- end }}
{{- end }}
{{- if .Values.tls.peerSecret }}

[peerTls]
certificate = "/etc/lightraft/peer/tls.crt"
privateKey = "/etc/lightraft/peer/tls.key"
ca = "/etc/lightraft/peer/ca.crt"
{{- end }}
{{- if .Values.tls.clientSecret }}

[clientTls]
certificate = "/etc/lightraft/client/tls.crt"
privateKey = "/etc/lightraft/client/tls.key"
{{- if .Values.tls.clientCa }}
ca = "/etc/lightraft/client/ca.crt"
{{- end }}
{{- end }}
{{- with .Values.backup }}
{{- if and .to .claim }}{{ fail "backup.to cannot be combined with backup.claim" }}{{ end }}
{{- if or .to .claim }}

[backup]
to = {{ .to | default "/backup" | toJson }}
{{- range $key := list "endpoint" "region" "instanceRole" "virtualHosted" }}
{{- with get $.Values.backup $key }}
{{ $key }} = {{ toJson . }}
{{- end }}
{{- end }}
intervalSeconds = {{ int .intervalSeconds }}
keepDays = {{ int .keepDays }}
{{- if .encrypt }}
keyFile = "/etc/lightraft/backup.key"
{{- end }}
{{- else if or .endpoint .region .encrypt .credentialsSecret .instanceRole .virtualHosted }}
{{- fail "backup has settings, but no location: set backup.to or backup.claim" }}
{{- end }}
{{- end }}
{{- end }}

{{/* Changes with the configuration, but not with the number of nodes, so that scaling restarts no pod. */}}
{{- define "lightraft.configChecksum" -}}
{{- $values := set (set (deepCopy .Values) "replicas" 1) "readReplicas" 0 -}}
{{- include "lightraft.toml" (dict "Values" $values "Release" .Release) | sha256sum -}}
{{- end }}
