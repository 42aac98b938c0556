{{- if .Values.rollOnUpgrade -}}
{{- $name := include "lightraft.name" . -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-roll
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-roll
rules:
  - {apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list]}
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
    resourceNames:
      {{- range until (include "lightraft.pods" . | int) }}
      - {{ $name }}-{{ . }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-roll
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-roll}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-roll, namespace: {{ quote .Release.Namespace }}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-roll
  annotations:
    helm.sh/hook: post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- include "lightraft.argoHook" . | nindent 4 }}
spec:
  {{- include "lightraft.jobDeadline" . | nindent 2 }}
  template:
    spec:
      restartPolicy: OnFailure
      serviceAccountName: {{ $name }}-roll
      {{- include "lightraft.pod" . | nindent 6 }}
      containers:
        - name: roll
          {{- include "lightraft.container" . | nindent 10 }}
          {{- include "lightraft.jobResources" . | nindent 10 }}
          command: [sh, -c]
          args:
            - {{ .Files.Get "roll.sh" | toJson }}
            - roll.sh
            - {{ $name }}
            - {{ quote .Release.Namespace }}
{{- end }}
