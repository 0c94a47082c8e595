# The second release of cluster.sh: a generated password, a node port, and a secret as cert-manager writes it.
replicas: 1
tls: {existingSecret: own}
external: {enabled: true, type: NodePort}
persistence: {size: 1Gi}
extraSecrets: [ann]
declared:
  topics:
    - {name: orders, partitions: 6, configs: {retention.ms: 604800000}}
  users:
    - {name: ann, password: {file: /etc/millrace/secrets/ann/password}}
  acls:
    - {principal: ann, allow: [read, write], topic: orders}
extraEnv:
  - {name: MILLRACE_HEAP, value: 256m}
  - {name: MILLRACE_EXTRA_JAVA_OPTS, value: "-XX:TieredStopAtLevel=1"}
