{{- if not (kindIs "invalid" .Values.maintenanceNode) -}}
{{- $name := include "lightraft.name" . -}}
# A pod with the volume of node {{ .Values.maintenanceNode }}, for commands that need the node to be stopped: docs/kubernetes.md.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-maintenance
spec:
  restartPolicy: Never
  serviceAccountName: {{ include "lightraft.serviceAccount" . }}
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  {{- include "lightraft.pod" . | nindent 2 }}
  containers:
    - name: lightraft
      command: [sleep, infinity]
      {{- include "lightraft.nodeContainer" . | nindent 6 }}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-{{ $name }}-{{ .Values.maintenanceNode }}}
    {{- include "lightraft.nodeVolumes" . | nindent 4 }}
{{- end }}
