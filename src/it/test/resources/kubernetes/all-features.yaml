# Values for the chart that turn on everything.
readReplicas: 2
clusterDomain: corp.internal
storage: {size: 50Gi, className: fast}
tls: {clientSecret: client-tls, peerSecret: peer-tls}
users:
  - {secret: shop-login, role: write}
backup:
  to: s3://backups/shop
  region: eu-central-1
  keepDays: 0
  encrypt: true
  credentialsSecret: s3-keys
serviceAccount:
  annotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/backup"}
allowedHosts: [db.example.com]
networkPolicy:
  enabled: true
  clients:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
serviceMonitor: {enabled: true, secret: prometheus-login, labels: {release: prometheus}}
config:
  driver: {foreignKeys: true}
  http: {allowedOrigins: ["https://app.example.com"]}
  limits: {valueBytes: 67108864}
  raft: {logEntries: 5000}
env: [{name: TZ, value: UTC}]
podLabels: {team: shop}
podAnnotations: {owner: shop}
nodeSelector: {disk: ssd}
tolerations: [{key: database, operator: Exists}]
imagePullSecrets: [{name: registry}]
