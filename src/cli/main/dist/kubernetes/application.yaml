# An example: three instances of an application that embeds its nodes with the starter. See docs/kubernetes.md.
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  clusterIP: None
  # The instances have to find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: shop}
  ports: [{name: nodes, appProtocol: tcp, port: 7000}]
---
# For the application's clients. Unlike the Service above, it leaves out pods that are unready or stopping.
apiVersion: v1
kind: Service
metadata:
  name: shop-http
spec:
  selector: {app: shop}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: shop}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
spec:
  serviceName: shop
  replicas: 3
  # Starts all pods at once, because the first one waits for the others.
  podManagementPolicy: Parallel
  # A RollingUpdate would delete a pod while another is down. helm/lightraft/roll.sh replaces the pods instead.
  updateStrategy: {type: OnDelete}
  minReadySeconds: 5
  selector: {matchLabels: {app: shop}}
  template:
    metadata:
      labels: {app: shop}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
      containers:
        - name: shop
          image: shop:1
          env:
            - {name: LIGHTRAFT_NODES, value: "shop-0.shop:7000,shop-1.shop:7000,shop-2.shop:7000"}
            - {name: LIGHTRAFT_DIRECTORY, value: /data}
            - {name: LIGHTRAFT_SECRETFILE, value: /secret/nodes}
            - {name: MANAGEMENT_ENDPOINT_HEALTH_PROBES_ENABLED, value: "true"}
            - {name: MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE, value: "readinessState,raft"}
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: 8080}
            periodSeconds: 5
            failureThreshold: 720  # an hour to catch up; without a leader, the instance ends by itself
          livenessProbe:           # not the raft indicator: a restart doesn't bring back a majority
            httpGet: {path: /actuator/health/liveness, port: 8080}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: 8080}
          lifecycle:
            # Keeps serving until no machine sends new requests here. The image needs a sleep command.
            preStop:
              exec: {command: [sleep, "5"]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: secret, mountPath: /secret, readOnly: true}
      volumes:
        - name: secret
          secret: {secretName: shop}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
