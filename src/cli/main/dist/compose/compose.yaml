# Three nodes of Lightraft on one machine, each in a container: docs/kubernetes.md.
name: lightraft

x-node: &node
  image: lightraft:1
  command: [--lightraft.config=/lightraft.toml]
  configs: [lightraft.toml]
  secrets: [cluster.secret, admin.password]
  environment: {JDK_JAVA_OPTIONS: -XX:MaxRAMPercentage=50}
  mem_limit: 1g
  read_only: true
  tmpfs: [/tmp]
  healthcheck:
    test: [CMD, curl, -fsS, 'http://localhost:4001/readyz']
    interval: 5s
    start_period: 5m
  stop_grace_period: 20s
  restart: unless-stopped

services:
  lightraft-0:
    <<: *node
    hostname: lightraft-0
    volumes: ['data-0:/data']
    ports: ['127.0.0.1:4001:4001', '127.0.0.1:6453:6453']
  lightraft-1:
    <<: *node
    hostname: lightraft-1
    volumes: ['data-1:/data']
    ports: ['127.0.0.1:4002:4001', '127.0.0.1:6454:6453']
  lightraft-2:
    <<: *node
    hostname: lightraft-2
    volumes: ['data-2:/data']
    ports: ['127.0.0.1:4003:4001', '127.0.0.1:6455:6453']

volumes: {data-0: {}, data-1: {}, data-2: {}}
configs:
  lightraft.toml: {file: lightraft.toml}
secrets:
  cluster.secret: {file: cluster.secret}
  admin.password: {file: admin.password}
