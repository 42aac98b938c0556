# A pod with the volume of node 0, for commands that need the node to be stopped: docs/kubernetes.md.
apiVersion: v1
kind: Pod
metadata:
  name: lightraft-maintenance
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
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
      image: lightraft:1
      command: [sleep, infinity]
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /data}
        - {name: config, mountPath: /etc/lightraft, readOnly: true}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-lightraft-0}
    - name: config
      projected:
        defaultMode: 0440
        sources:
          - configMap: {name: lightraft}
          - secret: {name: lightraft}
