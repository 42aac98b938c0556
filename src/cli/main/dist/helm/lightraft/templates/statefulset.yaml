{{- $name := include "lightraft.name" . -}}
{{- $scheme := ternary "HTTP" "HTTPS" (empty .Values.tls.clientSecret) -}}
{{- if hasKey .Values.podLabels "app" }}{{ fail "podLabels cannot set app: the Services select pods by it" }}{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {app: {{ $name }}}
spec:
  serviceName: {{ $name }}
  replicas: {{ include "lightraft.pods" . }}
  # Starts all pods at once, because the first one waits for the others.
  podManagementPolicy: Parallel
  # A RollingUpdate would delete a pod while another is down. helm/lightraft/roll.sh replaces the pods instead.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  # Pauses an update until all machines route to the new pod, and a node with an empty volume votes again.
  minReadySeconds: 5
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels:
        app: {{ $name }}
        {{- range $key, $value := .Values.podLabels }}
        {{ $key }}: {{ quote $value }}
        {{- end }}
      annotations:
        checksum/config: {{ include "lightraft.configChecksum" . | quote }}
        {{- range $key, $value := .Values.podAnnotations }}
        {{ $key }}: {{ quote $value }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "lightraft.serviceAccount" . }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      {{- include "lightraft.pod" . | nindent 6 }}
      {{- with .Values.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: {{ $name }}}
      containers:
        - name: lightraft
          {{- include "lightraft.nodeContainer" . | nindent 10 }}
          args: [--lightraft.config=/etc/lightraft/lightraft.toml]
          ports:
            - {name: http, containerPort: 4001}
            - {name: nc, containerPort: 6453}
            - {name: rpc, containerPort: 56453}
          # Allows ten minutes, in case the disk is slow.
          startupProbe:
            httpGet: {path: '/readyz?noleader', port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /readyz, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Doesn't need a leader: a restart would not bring back a majority.
          livenessProbe:
            httpGet: {path: '/readyz?noleader', port: http, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            # Keeps serving until no machine sends new clients here; otherwise an update would refuse some writes.
            # The node then hands over its leadership, and stops within 8 s.
            preStop:
              exec: {command: [sleep, "5"]}
      volumes:
        {{- include "lightraft.nodeVolumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
