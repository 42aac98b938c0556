---
# Source: lightraft/templates/disruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lightraft
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: lightraft}

---
# Source: lightraft/templates/serviceaccount.yaml
# Has no rights in Kubernetes. Give it a cloud role for backups to S3.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: lightraft

---
# Source: lightraft/templates/configmap.yaml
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
      "lightraft", "lightraft.default", "lightraft.default.svc",
      "lightraft.default.svc.cluster.local",
      "lightraft-sql", "lightraft-sql.default", "lightraft-sql.default.svc",
      "lightraft-sql.default.svc.cluster.local",
      "lightraft-0.lightraft", "lightraft-0.lightraft.default", "lightraft-0.lightraft.default.svc",
      "lightraft-0.lightraft.default.svc.cluster.local",
      "lightraft-1.lightraft", "lightraft-1.lightraft.default", "lightraft-1.lightraft.default.svc",
      "lightraft-1.lightraft.default.svc.cluster.local",
      "lightraft-2.lightraft", "lightraft-2.lightraft.default", "lightraft-2.lightraft.default.svc",
      "lightraft-2.lightraft.default.svc.cluster.local",
    ]

    [driver]
    name = "sqlite"
    pathPrefix = "/data/lightraft"

---
# Source: lightraft/templates/services.yaml
# Gives each node its name, lightraft-0.lightraft and so on, and resolves to all nodes.
apiVersion: v1
kind: Service
metadata:
  name: lightraft
  labels: {app: lightraft}
spec:
  clusterIP: None
  # The nodes have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: lightraft}
  ports:
    - {name: rpc, appProtocol: tcp, port: 56453}
---
# Source: lightraft/templates/services.yaml
# For clients.
apiVersion: v1
kind: Service
metadata:
  name: lightraft-sql
  labels: {app: lightraft}
spec:
  type: ClusterIP
  selector: {app: lightraft}
  ports:
    # Without appProtocol, a service mesh guesses the protocol from the name, or waits for the client to speak first.
    - {name: http, appProtocol: http, port: 4001}
    - {name: nc, appProtocol: tcp, port: 6453}

---
# Source: lightraft/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lightraft
  labels: {app: lightraft}
spec:
  serviceName: lightraft
  replicas: 3
  # Starts all pods at once, because the first one waits for the others.
  podManagementPolicy: Parallel
  # A RollingUpdate would delete a pod while another is down. helm/lightraft/roll.sh replaces the pods instead.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  # Pauses an update until all machines route to the new pod, and a node with an empty volume votes again.
  minReadySeconds: 5
  selector:
    matchLabels: {app: lightraft}
  template:
    metadata:
      labels:
        app: lightraft
      annotations:
        checksum/config: "877a622aa6f72955acd6e7a3eaf34924041b23cc16e9fe94bb239b6a909c65db"
    spec:
      serviceAccountName: lightraft
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      enableServiceLinks: false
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
          image: "lightraft:1"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          env:
            - {name: JDK_JAVA_OPTIONS, value: "-XX:MaxRAMPercentage=50"}
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 1Gi
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/lightraft, readOnly: true}
            - {name: tmp, mountPath: /tmp}
          args: [--lightraft.config=/etc/lightraft/lightraft.toml]
          ports:
            - {name: http, containerPort: 4001}
            - {name: nc, containerPort: 6453}
            - {name: rpc, containerPort: 56453}
          # Allows ten minutes, in case the disk is slow.
          startupProbe:
            httpGet: {path: '/readyz?noleader', port: http, scheme: HTTP}
            periodSeconds: 2
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /readyz, port: http, scheme: HTTP}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Doesn't need a leader: a restart would not bring back a majority.
          livenessProbe:
            httpGet: {path: '/readyz?noleader', port: http, scheme: HTTP}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            # Keeps serving until no machine sends new clients here; otherwise an update would refuse some writes.
            # The node then hands over its leadership, and stops within 8 s.
            preStop:
              exec: {command: [sleep, "5"]}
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
