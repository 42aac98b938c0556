# Three nodes of Lightraft. See docs/kubernetes.md for prerequisites and explanations.
apiVersion: v1
kind: ConfigMap
metadata:
  name: lightraft
data:
  lightraft.toml: |
    [cluster]
    name = "lightraft"
    secretFile = "/etc/lightraft/cluster.secret"
    adminPasswordFile = "/etc/lightraft/admin.password"

    [[nodes]]
    count = 3
    host = "lightraft-%d.lightraft"
    clientBindPort = 6453
    rpcBindPort = 56453
    httpBindPort = 4001

    [http]
    allowedHosts = [
      "lightraft", "lightraft-sql", "lightraft-sql.default", "lightraft-sql.default.svc.cluster.local"
    ]

    [driver]
    name = "sqlite"
    pathPrefix = "/data/lightraft"
---
# Gives each node its name, lightraft-0.lightraft and so on. Not for clients.
apiVersion: v1
kind: Service
metadata:
  name: lightraft
  labels: {app: lightraft}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: lightraft}
  ports:
    - {name: rpc, port: 56453}
---
# For clients.
apiVersion: v1
kind: Service
metadata:
  name: lightraft-sql
  labels: {app: lightraft}
spec:
  selector: {app: lightraft}
  ports:
    - {name: http, port: 4001}
    - {name: nc, port: 6453}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lightraft
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: lightraft}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lightraft
  labels: {app: lightraft}
spec:
  serviceName: lightraft
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {app: lightraft}
  template:
    metadata:
      labels: {app: lightraft}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: lightraft}
      containers:
        - name: lightraft
          image: lightraft:1
          args: [--lightraft.config=/etc/lightraft/lightraft.toml]
          env:
            - {name: JDK_JAVA_OPTIONS, value: -XX:MaxRAMPercentage=50}
          ports:
            - {name: http, containerPort: 4001}
            - {name: nc, containerPort: 6453}
            - {name: rpc, containerPort: 56453}
          startupProbe:
            httpGet: {path: '/readyz?noleader', port: http}
            periodSeconds: 2
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet: {path: '/readyz?noleader', port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            requests: {cpu: 250m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/lightraft, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: lightraft}
              - secret: {name: lightraft}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
