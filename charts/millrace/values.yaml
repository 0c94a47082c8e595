# The manual for this chart is docs/guides/kubernetes.md and docs/reference/kubernetes.md in the source tree.

# The number of brokers: 3 or more, or 1 for a standalone broker. A broker's ID is the ordinal of its pod.
replicas: 3
# The IDs of brokers that have been drained. Lowering replicas is rejected unless the broker to be stopped is listed here.
drainedBrokers: []

image:
  # No image is published. Build docker/Dockerfile and push it to your registry.
  repository: millrace
  # The default is the chart's appVersion.
  tag: ""
  # Takes precedence over the tag, for example sha256:0123...
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""
clusterDomain: cluster.local

# Broker configs (docs/reference/configuration.md). They override the chart's defaults. A change restarts the brokers one at a time.
config: {}
#   log.retention.hours: 72
#   balance: "on"

# Topics, configs, users, ACLs, quotas and schemas (docs/guides/resources.md). Brokers apply them at startup.
declared: {}

# TLS for Kafka clients and HTTP.
tls:
  enabled: true
  # A secret with tls.crt and tls.key, as cert-manager writes it. If empty, the chart generates a CA and a certificate.
  existingSecret: ""
  # The key of the CA certificate in that secret. Set it to "" if the certificate is from a public CA.
  caKey: ca.crt
  # More DNS names or IP addresses for the generated certificate.
  extraNames: []

# Mutual TLS between brokers.
clusterTls:
  enabled: true
  # A secret with tls.crt, tls.key and ca.crt, from a CA that signs nothing else. If empty, the chart generates one.
  existingSecret: ""

# SASL and HTTP authentication, with the super user "admin".
auth:
  enabled: true
  # A secret with the password of admin. If empty, the chart generates one.
  existingSecret: ""
  passwordKey: password
  # Whether to enforce ACLs.
  acls: true
  # More super users, such as User:ann.
  superUsers: []

# Sets broker.rack from a label of the Kubernetes node, which an init container reads.
rack:
  enabled: false
  nodeLabel: topology.kubernetes.io/zone
  # Whether to create the ClusterRole that allows the service account to get nodes.
  createClusterRole: true

# The service for bootstrapping and HTTP inside Kubernetes.
service:
  annotations: {}

# A second Kafka listener for clients outside Kubernetes, with one service for each broker.
external:
  enabled: false
  # LoadBalancer or NodePort
  type: LoadBalancer
  # The advertised host, in which {id} stands for the broker ID: kafka-{id}.example.com. With NodePort, the default is the node's IP address.
  host: ""
  # The port of each load balancer.
  port: 9094
  # With NodePort, a broker's port is this plus its ID.
  firstNodePort: 31090
  # Annotations of the services. {id} stands for the broker ID here too.
  annotations: {}
  loadBalancerClass: ""
  loadBalancerSourceRanges: []

# Kubernetes does not allow these to change after the installation.
persistence:
  size: 50Gi
  # The default is the cluster's default storage class.
  storageClass: ""

# The heap is a quarter of the memory limit (docs/guides/sizing.md). Most of the rest is page cache.
resources:
  requests:
    cpu: 1
    memory: 4Gi
  limits:
    memory: 4Gi

rollout:
  # Whether a pod becomes ready only when its broker has rejoined the ISR of all its partitions.
  waitForIsr: true
  # How long a terminating pod keeps running while another broker is down or behind. 0 disables the wait.
  safeToStopTimeoutSeconds: 300
  # The time for the controlled shutdown, after that wait.
  shutdownTimeoutSeconds: 150
  minReadySeconds: 10

# Overrides for the timing of the probes.
startupProbe: {periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 60}
livenessProbe: {periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}
readinessProbe: {periodSeconds: 5, timeoutSeconds: 5, failureThreshold: 3}

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

# These two need the Prometheus Operator.
serviceMonitor:
  enabled: false
  labels: {}
  interval: 30s
  # A secret with the username and password of a user that has DESCRIBE on the cluster, and on all topics and groups.
  # The metrics omit the topics and groups that it may not describe, so their alerts would never fire. Required with auth.enabled.
  basicAuthSecret: ""
prometheusRule:
  enabled: false
  labels: {}
  # The names of alerts to leave out, such as GroupIsBehind.
  disabledAlerts: []

serviceAccount:
  create: true
  name: ""
  # For cloud identities, such as eks.amazonaws.com/role-arn or iam.gke.io/gcp-service-account.
  # Also set the broker config remote.store.credentials.provider.
  annotations: {}

# required puts every broker on a different node. preferred also allows fewer nodes than brokers.
podAntiAffinity: required
# Replaces the pod anti-affinity above if it has its own.
affinity: {}
# The default spreads the brokers over zones.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}

# OpenShift assigns the user and group IDs, so the default ID 10001 is omitted there. auto detects it; set true for helm template.
openShift: auto
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# The names of secrets to mount at /etc/millrace/secrets/NAME, for passwords in declared or config.
extraSecrets: []
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []
extraInitContainers: []
