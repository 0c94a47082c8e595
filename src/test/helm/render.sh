#!/usr/bin/env bash
# The checks of the chart that need no cluster. Run by scripts/helm-test.
set -euo pipefail
source src/test/helm/checks.sh
export KUBECONFIG=/dev/null

# Generating keys is the slow part of rendering, so most cases name existing secrets.
render() {
  helm template millrace $chart --namespace test --kube-version 1.30.0 \
    --set tls.existingSecret=own-tls,clusterTls.existingSecret=own-cluster-tls "$@"
}

with_values() { # YAML, arguments...
  render --values - "${@:2}" <<<"$1"
}

step 'Lint'
quietly helm lint --strict --kube-version 1.30.0 $chart --values src/test/helm/values.yaml >/dev/null
equal "the chart's appVersion" "$(sed -n 's/^appVersion: //p' $chart/Chart.yaml)" "$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)"

step 'Defaults'
all=$(quietly render)
contains "$all" 'replicas: 3' default.replication.factor=3 min.insync.replicas=2 disk.min.free.bytes=1073741824 http.login=true \
  INTERNAL:SASL_SSL 'enableServiceLinks: false' 'runAsNonRoot: true' 'readOnlyRootFilesystem: true' 'maxUnavailable: 1' \
  'path: /health/in-sync' 'secretName: "own-tls"' 'secretName: "own-cluster-tls"'
lacks "$all" kubernetes.io/tls
equal 'the checksum after scaling' "$(quietly render --set replicas=5 | grep checksum/)" "$(grep checksum/ <<<"$all")"

step 'Numbers, lists and booleans, from a file with a BOM and CRLF'
all=$(quietly with_values $'\xef\xbb\xbfconfig:\r\n  log.retention.ms: 604800000\r\n  log.retention.bytes: "9223372036854775807"\r
  log.cleaner.min.cleanable.ratio: 0.25\r\n  balance: on\r\n  audit.to: [topic, file]\r\n  audit.file: a\\b\r
declared: {topics: [{name: t, configs: {retention.bytes: 10000000000}}]}\r\n')
contains "$all" log.retention.ms=604800000 log.retention.bytes=9223372036854775807 ratio=0.25 balance=on audit.to=topic,file \
  'audit.file=a\\b' 'retention.bytes: 10000000000' MILLRACE_APPLY

step 'Empty maps and lists, and no security'
all=$(quietly with_values '{config: , podLabels: , podAnnotations: , affinity: , auth: {superUsers: }, serviceAccount: {annotations: }}')
contains "$all" super.users=User:admin podAntiAffinity
all=$(quietly render --set tls.enabled=false,clusterTls.enabled=false,auth.enabled=false)
contains "$all" INTERNAL:PLAINTEXT 'scheme: HTTP}' 'MILLRACE_AUTHORIZER_CLASS_NAME, value: none'
lacks "$all" secretName security.open.acknowledged
all=$(quietly render --set clusterTls.enabled=false)
contains "$all" security.open.acknowledged=true
lacks "$all" MILLRACE_AUTHORIZER_CLASS_NAME

step 'OpenShift, and IP addresses in the certificate'
contains "$all" 'runAsUser: 10001'
all=$(quietly render --api-versions security.openshift.io/v1 --set 'tls.existingSecret=,tls.extraNames={::1}' \
  --set external.enabled=true,external.type=NodePort,external.host=192.0.2.7)
lacks "$all" runAsUser: runAsGroup: fsGroup:
names=$(sed -n 's/^  tls.crt: //p' <<<"$all" | tail -1 | base64 -d | openssl x509 -noout -text)
contains "$names" 'IP Address:192.0.2.7' 'IP Address:0:0:0:0:0:0:0:1' DNS:localhost
lacks "$names" DNS:192.0.2.7

step 'Alert rules'
rules=$(quietly render --set serviceMonitor.enabled=true,serviceMonitor.basicAuthSecret=prometheus,prometheusRule.enabled=true --show-only templates/prometheusrule.yaml)
equal 'the list of alerts' "$(grep -o 'alert: .*' <<<"$rules")" "$(grep -o 'alert: .*' conf/alerts.yml)"
equal 'the number of selectors for this release' "$(grep -o '{namespace="test",service="millrace-headless"[,}]' <<<"$rules" | wc -l)" \
  "$(grep -vE '^ *(#|- record:|summary:)' conf/alerts.yml | sed 's/"[^"]*"//g' | grep -oE '(kafka|millrace|process)[_:][a-z_]+|(up|ALERTS)\{' | wc -l)"

step 'Invalid values'
rejected replicas render --set replicas=three
rejected replicaCount render --set replicaCount=3
rejected existingSecrets render --set tls.existingSecrets=x
rejected enabled render --set-string auth.enabled=false
rejected size render --set persistence.size=50GB
rejected topic with_values 'declared: {topic: []}'
rejected value with_values 'extraEnv: [{name: A, value: 1}]'
rejected 'two brokers' render --set replicas=2
rejected 'escape its dots' render --set config.log.retention.hours=1
rejected 'Use tls, auth and external' render --set config.listeners=PLAINTEXT://:9092
rejected 'Put the number in quotes' with_values 'config: {log.retention.bytes: 9223372036854775807}'
rejected 'its own name' render --set external.enabled=true,external.host=kafka.example.com
rejected basicAuthSecret render --set serviceMonitor.enabled=true
rejected NoSuchAlert render --set 'serviceMonitor.enabled=true,serviceMonitor.basicAuthSecret=prometheus,prometheusRule.enabled=true,prometheusRule.disabledAlerts={NoSuchAlert}'
step 'The chart renders correctly'
