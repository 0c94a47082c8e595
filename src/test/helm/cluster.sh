#!/usr/bin/env bash
# Installs, upgrades and scales the chart while a producer writes with acks=all. Run by scripts/helm-test, in private namespaces.
# shellcheck disable=SC2154
set -euo pipefail
shopt -s nullglob
[ $$ = 1 ] || { echo 'Run scripts/helm-test instead.' >&2; exit 2; }
for part in checks control-plane container kubelet; do
  # shellcheck disable=SC1090
  source src/test/helm/$part.sh
done

domain=millrace-headless.test.svc.cluster.local
password=$'p"a\\s$s ;w\'örd'

# The files are on a file system of this mount namespace, so nothing has to be deleted. Only the logs are kept.
home=$PWD/target/helm-test/run
logs=$PWD/target/helm-test/logs
rm -rf "$logs"
mkdir -p "$home" "$logs"
mount -t tmpfs tmpfs "$home"
mkdir "$home/pods"
ln -s "$logs" "$home/logs"
touch "$home/violations" "$home/crashes" "$home/stops"
trap '[ $? = 0 ] || { cat "$home/violations"; echo "helm-test: the logs are in $logs"; } >&2' EXIT
trap 'exit 130' INT TERM

upgrade() {
  helm upgrade --install millrace "$chart" --values src/test/helm/values.yaml "$@"
}

secret() { # name, key
  api "$namespace/secrets/$1" | jq -r --arg key "$2" '.data[$key] | @base64d'
}

as_admin() {
  kcat -X security.protocol=SASL_SSL -X ssl.ca.location="$home/ca.crt" -X ssl.endpoint.identification.algorithm=https \
    -X sasl.mechanism=PLAIN -X sasl.username=admin -X sasl.password="$password" \
    -b "millrace-0.$domain:9092,millrace-1.$domain:9092,millrace-2.$domain:9092" "$@"
}

# As the manual does it.
millrace() {
  pod_exec millrace-0 /opt/millrace/bin/millrace "$@" -b "millrace-0.$domain:9092" --command-config /run/millrace/client.properties \
    --timeout 300
}

partitions() { # jq condition
  as_admin -L -J -m 60 2>/dev/null | jq "[.topics[].partitions[] | select($1)] | length"
}

has_partitions() { # count, jq condition
  [ "$(partitions "$2")" = "$1" ]
}

rolled_out() { # StatefulSet
  [ ! -s "$home/violations" ] || exit 1
  api "/apis/apps/v1/namespaces/test/statefulsets/$1" | jq -e '.spec.replicas as $all | .metadata.generation as $generation | .status
    | .observedGeneration == $generation and .replicas == $all and .updatedReplicas == $all and .readyReplicas == $all'
}

before_stop() {
  echo "$name" >>"$home/stops"
  [ -e "$home/degraded" ] || has_partitions 0 '(.isrs | length) < (.replicas | length)' ||
    echo "$name was deleted while partitions were under-replicated" >>"$home/violations"
}

after_stop() { # exit code
  [ "$1" = 0 ] || echo "$name exited with $1" >>"$home/violations"
  ! grep -q 'without transferring leadership' "$logs/$name.log" || echo "$name kept its leaderships" >>"$home/violations"
}

install_chart() {
  step 'Installing'
  # As an editor on Windows saves it.
  printf '\xef\xbb\xbf%s\r\n' "$password" >"$home/password"
  quietly kubectl create secret generic admin --from-file "password=$home/password" >/dev/null
  quietly kubectl create secret generic ann --from-literal password=password-of-ann >/dev/null
  quietly upgrade >"$logs/notes.txt"
  secret millrace-tls ca.crt >"$home/ca.crt"
  await 'three brokers are ready' rolled_out millrace
  await 'all names resolve' test -e "$home/dns/millrace-0" -a -e "$home/dns/millrace-1" -a -e "$home/dns/millrace-2"
  contains "$(millrace cluster status)" '3 brokers' zone-0 zone-1 zone-2 "millrace-2.$domain:9092"
  contains "$(as_admin -L -m 60 -b kafka-0.example.test:9094)" kafka-1.example.test:9094 kafka-2.example.test:9094
  rejected 'Read-only file system' pod_exec millrace-0 touch /opt/millrace/file
  millrace topic create orders --partitions 6
}

check_http() {
  local get=(curl --silent --show-error --fail --noproxy '*' --cacert "$home/ca.crt") url=https://millrace-0.$domain:8080
  step 'HTTP and metrics'
  rejected 401 "${get[@]}" "$url/admin/topics"
  contains "$("${get[@]}" --user "admin:$password" "$url/admin/topics")" orders
  contains "$("${get[@]}" "$url/metrics")" millrace_quorum
}

start_load() {
  local count=0
  until [ -e "$home/enough" ]; do
    seq $((count + 1)) $((count + 100))
    count=$((count + 100))
    echo $count >"$home/produced"
    sleep 0.5
  done | as_admin -P -E -t orders -X acks=all -X enable.idempotence=true -X message.timeout.ms=600000 \
    -X sticky.partitioning.linger.ms=0 -X broker.address.ttl=0 2>"$logs/producer.log" &
  producer=$!
}

upgrade_chart() {
  local secrets
  secrets=$(secret millrace-tls tls.key && secret millrace-cluster-tls tls.key)
  step 'Upgrading with a misspelled config, which must stop at the first pod'
  quietly upgrade --set 'config.log\.retention\.hour=1' >/dev/null
  await 'the broker rejects it' test -s "$home/crashes"
  contains "$(<"$logs/millrace-2.log")" log.retention.hours
  equal 'the list of stopped pods' "$(<"$home/stops")" millrace-2

  step 'Upgrading with a valid config'
  values=(--set 'config.num\.partitions=2')
  quietly upgrade "${values[@]}" >/dev/null
  await 'the upgrade is complete' rolled_out millrace
  equal 'the list of stopped pods' "$(xargs <"$home/stops")" 'millrace-2 millrace-1 millrace-0'
  equal 'the list of crashed pods' "$(sort -u "$home/crashes")" millrace-2
  [ "$(secret millrace-tls tls.key && secret millrace-cluster-tls tls.key)" = "$secrets" ] || fail 'an upgrade replaced the keys'
}

budget_allows() { # number of disruptions
  api /apis/policy/v1/namespaces/test/poddisruptionbudgets/millrace | jq -e ".status.disruptionsAllowed == $1"
}

evict() {
  post "$namespace/pods/$1/eviction" "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}

disrupt() {
  local first second
  step 'Evicting a pod, then evicting and deleting a second one'
  first=$(readlink "$home/millrace-0") second=$(readlink "$home/millrace-1")
  touch "$home/hold-millrace-0"
  await 'one disruption is allowed' budget_allows 1
  evict millrace-0 >/dev/null
  await 'the first broker has left the ISRs' has_partitions 0 'any(.isrs[]; .id == 0)'
  touch "$home/degraded"
  rejected 429 evict millrace-1
  quietly kubectl delete pod millrace-1 --wait=false >/dev/null
  await 'the preStop hook finds that it is not safe' grep -q 'not safe to stop' "$second/volumes/tmp/safe-to-stop"
  [ ! -e "$second/signaled" ] || fail 'the second broker was stopped while the first was down'
  rm "$home/hold-millrace-0"
  await 'the second broker is stopped' test -e "$second/signaled"
  [ "$(readlink "$home/millrace-0")" != "$first" ] || fail 'the second broker was stopped before the first had returned'
  await 'the second pod is replaced' test ! "$home/millrace-1" -ef "$second"
  await 'both brokers are back' test -e "$home/millrace-1/env$main"
  await 'both brokers are ready' rolled_out millrace
  rm "$home/degraded"
}

serves_name() { # host, a name in its certificate
  openssl s_client -connect "$1:8080" -CAfile "$home/ca.crt" -verify_return_error -verify_hostname "$2" </dev/null
}

scale_out() {
  step 'Scaling out'
  : >"$home/stops"
  quietly upgrade "${values[@]}" --set replicas=4 >/dev/null
  await 'four brokers are ready' rolled_out millrace
  await 'the new name resolves' test -e "$home/dns/millrace-3"
  equal 'the list of stopped pods' "$(<"$home/stops")" ''
  millrace partition reassign orders --replicas 3,1,2 -y >/dev/null
  await 'the fourth broker has the replicas' has_partitions 6 'any(.isrs[]; .id == 3) and (.replicas | length) == 3'

  step 'Renewing the certificate of a running broker'
  pod=$home/millrace-0 update_volumes
  await 'it serves the certificate with the new name' serves_name "millrace-0.$domain" kafka-3.example.test
}

scale_in() {
  step 'Scaling in'
  rejected 'broker drain 3' upgrade "${values[@]}"
  rejected 'standalone' upgrade "${values[@]}" --set replicas=1
  millrace broker drain 3 -y >/dev/null
  await 'the fourth broker is empty' has_partitions 0 'any(.replicas[]; .id == 3)'
  quietly upgrade "${values[@]}" --set 'drainedBrokers={3}' >/dev/null
  await 'three brokers are left' rolled_out millrace
  await 'the fourth broker is removed' millrace broker remove 3
  contains "$(millrace cluster status)" '3 of 3 voters' '0 under-replicated'
  equal 'the list of stopped pods' "$(<"$home/stops")" millrace-3
}

check_records() {
  step 'Reading all records through the external listener'
  touch "$home/enough"
  wait "$producer" || fail 'the producer failed'
  lacks "$(<"$logs/producer.log")" 'Delivery failed'
  as_admin -C -e -q -m 60 -t orders -b kafka-0.example.test:9094 | sort -n >"$home/consumed"
  seq "$(<"$home/produced")" | cmp - "$home/consumed" || fail 'records were lost or duplicated'
  step "Each of the $(<"$home/produced") records was read once"
}

install_standalone() {
  local host=one-millrace-0.one-millrace-headless.test.svc.cluster.local generated
  local install=(helm upgrade --install one "$chart" --values src/test/helm/standalone.yaml)
  step 'Installing a standalone broker with an existing certificate and declared resources'
  quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=own \
    -addext "subjectAltName=DNS:$host" -keyout "$home/tls.key" -out "$home/tls.crt"
  cp "$home/tls.crt" "$home/ca.crt"
  quietly kubectl create secret generic own --type kubernetes.io/tls --from-file "$home/tls.key,$home/tls.crt,$home/ca.crt" >/dev/null
  quietly "${install[@]}" >/dev/null
  generated=$(secret one-millrace-admin password)
  quietly "${install[@]}" >/dev/null
  [ "$(secret one-millrace-admin password)" = "$generated" ] || fail 'an upgrade replaced the password'
  await 'it is ready' rolled_out one-millrace
  await 'its name resolves' test -e "$home/dns/one-millrace-0"
  contains "$(password=$generated as_admin -L -m 60 -b "$host:9092")" "broker 0 at $host:9092"
  contains "$(password=$generated as_admin -L -m 60 -b "$host:9094")" "broker 0 at $subnet." :31090
  await 'the resources are applied' grep -q 'Applied /etc/millrace/config/resources.yaml' "$logs/one-millrace-0.log"
  local as_ann=(as_admin -m 60 -b "$host:9092" -X sasl.mechanism=SCRAM-SHA-512 -X sasl.username=ann -X sasl.password=password-of-ann)
  quietly "${as_ann[@]}" -P -t orders <<<first
  equal 'the record of the declared user' "$("${as_ann[@]}" -C -e -q -t orders)" first
}

step 'Starting Kubernetes'
create_network
build_image "$1"
start_control_plane
run_kubelet >"$logs/kubelet.log" 2>&1 &

install_chart
check_http
start_load
upgrade_chart
disrupt
scale_out
scale_in
check_records
install_standalone
[ ! -s "$home/violations" ] || exit 1
step 'The chart passed all checks'
