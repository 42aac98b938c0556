# docs/kubernetes.md has examples. An unknown key is an error.

# Built from the distribution's Dockerfile, and pushed to your registry.
image: lightraft:1
imagePullSecrets: []

# The name of the StatefulSet, and the prefix of all other names. Default: the release's name, followed by
# "-lightraft" unless it contains that.
fullnameOverride: ""
# Distinguishes clusters that share a backup location. Default: the StatefulSet's name. It can't be changed later.
clusterName: ""
clusterDomain: cluster.local

# Nodes that vote. Use 1, 3 or 5.
replicas: 3
# Additional nodes that have all data, but don't vote.
readReplicas: 0

# An existing Secret with the keys cluster.secret and admin.password. Default: the StatefulSet's name.
secret: ""

# Whether helm upgrade restarts the pods one at a time, using a Job. If not, run roll.sh yourself.
rollOnUpgrade: true

# Kubernetes doesn't let you change these after the installation.
storage:
  size: 10Gi
  className: ""

resources:
  requests: {cpu: 250m, memory: 1Gi}
  limits: {memory: 1Gi}
# SQLite and the file cache need the other half of the memory.
javaOptions: -XX:MaxRAMPercentage=50

# Existing Secrets with the keys tls.crt, tls.key and ca.crt.
tls:
  # Encrypts the ports for clients.
  clientSecret: ""
  # Set this to false if that Secret has no ca.crt, because Java trusts the issuer.
  clientCa: true
  # Authenticates the nodes to each other, instead of cluster.secret.
  peerSecret: ""

# Database users, created or updated by each install and upgrade. Each Secret has the keys username and password.
#   - {secret: shop-login, role: write}
users: []

backup:
  # s3://BUCKET/PREFIX. Or set claim instead.
  to: ""
  # An existing ReadWriteMany claim to back up to.
  claim: ""
  endpoint: ""
  region: ""
  intervalSeconds: 10
  keepDays: 30
  # Encrypts the backup with the key backup.key of the cluster's Secret.
  encrypt: false
  # An existing Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Not needed if the service account has a role.
  credentialsSecret: ""
  # Use the machine's IAM role, from the instance metadata service.
  instanceRole: false
  # For an S3 store that accepts the bucket only in the host name.
  virtualHosted: false

serviceAccount:
  create: true
  # Default: the StatefulSet's name.
  name: ""
  annotations: {}

# The Service for clients.
service:
  type: ClusterIP
  annotations: {}
# Host names that clients use besides those of the Services and pods, such as that of an Ingress.
allowedHosts: []

networkPolicy:
  enabled: false
  # Who may reach the ports for clients, as in a NetworkPolicy's "from". Prometheus must be among them.
  clients:
    - podSelector: {}

serviceMonitor:
  enabled: false
  # An existing Secret with the keys username and password. The user is created, with the role metrics.
  secret: ""
  interval: 30s
  labels: {}

# Additional lightraft.toml settings, such as limits: {sessions: 200}.
config:
  driver: {}
  http: {}
  limits: {}
  raft: {}

env: []
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""

# The node whose volume templates/maintenance.yaml mounts. For helm template only.
maintenanceNode: null
