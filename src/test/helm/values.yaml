# The release that cluster.sh installs.
auth: {existingSecret: admin}
rack: {enabled: true}
external: {enabled: true, host: "kafka-{id}.example.test"}
serviceMonitor: {enabled: true}
prometheusRule: {enabled: true}
persistence: {size: 1Gi}
config:
  http.metrics.open: true
  log.retention.ms: 604800000
extraSecrets: [ann]
extraEnv:
  - {name: MILLRACE_HEAP, value: 256m}
  - {name: MILLRACE_EXTRA_JAVA_OPTS, value: "-XX:TieredStopAtLevel=1"}
