---
# Source: lightraft/templates/maintenance.yaml
# A pod with the volume of node 0, for commands that need the node to be stopped: docs/kubernetes.md.
apiVersion: v1
kind: Pod
metadata:
  name: lightraft-maintenance
spec:
  restartPolicy: Never
  serviceAccountName: lightraft
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: lightraft
      command: [sleep, infinity]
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
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-lightraft-0}
    - name: config
      projected:
        defaultMode: 0440
        sources:
          - configMap: {name: lightraft}
          - secret: {name: lightraft}
    - name: tmp
      emptyDir: {}
