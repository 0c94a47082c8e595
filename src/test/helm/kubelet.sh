# Sourced by cluster.sh: a stand-in for the scheduler and the kubelet. It runs the commands, volumes, readiness probe and preStop hook
# of each pod that the StatefulSet controller creates. Every pod gets a new address, and its name resolves only after a delay.
# A pod does not start while the file $home/hold-NAME exists. The test defines before_stop and after_stop.
# shellcheck shell=bash disable=SC2154

namespace=/api/v1/namespaces/test
dns_delay_seconds=15
main='.containers[0]'

post() { # path, JSON, curl arguments...
  api "$1" --header 'Content-Type: application/json' --data "$2" "${@:3}"
}

run_kubelet() {
  local name uid deleted number=1
  while sleep 2; do
    while read -r name uid deleted; do
      pod=$home/pods/$uid
      if [ ! -d "$pod" ]; then
        [ ! -e "$home/hold-$name" ] || continue
        mkdir "$pod"
        ln -sfn "$pod" "$home/$name"
        number=$((number + 1))
        run_pod </dev/null &
      fi
      [ "$deleted" = null ] || touch "$pod/deleted"
    done < <(api $namespace/pods | jq -r '.items[].metadata | "\(.name) \(.uid) \(.deletionTimestamp)"')
  done
}

run_pod() {
  local address=$subnet.$number ready=False broker
  exec >>"$home/logs/$name.log" 2>&1
  trap '[ $? = 0 ] || echo "the kubelet failed to run $name" >>"$home/violations"' EXIT
  post "$namespace/pods/$name/binding" "{\"metadata\": {\"name\": \"$name\"}, \"target\": {\"name\": \"node-${name##*-}\"}}" >/dev/null
  api "$namespace/pods/$name" >"$pod/json"
  connect_pod "$number"
  jq -r --arg address "$address" '"\($address) \(.spec.hostname).\(.spec.subdomain).test.svc.cluster.local"' "$pod/json" >"$pod/own-name"
  publish_names
  (sleep $dns_delay_seconds && echo "$(<"$pod/own-name") $(external_name)" >"$home/dns/$name" && publish_names) &
  update_volumes
  if [ "$(jq '.spec.initContainers | length' "$pod/json")" = 1 ]; then
    (start_container '.initContainers[0]' '') # In the test's network, because the API server listens only on loopback.
  fi
  report_status False
  until [ -e "$pod/deleted" ]; do
    start_container "$main" "pod$number" &
    broker=$!
    while sleep 2 && kill -0 "$broker" 2>/dev/null && [ ! -e "$pod/deleted" ]; do
      probe
    done
    if kill -0 "$broker" 2>/dev/null; then
      stop_container
    else
      echo "$name" >>"$home/crashes"
      report_status False
      sleep 10
    fi
  done
  ip netns delete "pod$number"
  post "$namespace/pods/$name" '{"gracePeriodSeconds": 0}' --request DELETE >/dev/null
}

# The name of the pod's load balancer, which forwards to the same port here.
external_name() {
  jq -r --arg id "${name##*-}" ".spec$main"'.env[] | select(.name == "EXTERNAL_HOST").value // empty | sub("{id}"; $id)' "$pod/json"
}

update_volumes() {
  local volume kind source directory account
  while read -r volume kind source; do
    directory=$pod/volumes/$volume
    case $kind in
      emptyDir) install -d -m 2777 -g 10001 "$directory" ;;
      persistentVolumeClaim)
        install -d -m 2775 -g 10001 "$home/claims/$source"
        install -d -m 700 "$home/claims/$source/lost+found"
        mkdir -p "$pod/volumes"
        ln -sfn "$home/claims/$source" "$directory"
        ;;
      configMap) api "$namespace/configmaps/$source" | jq -r '.data | to_entries[] | "\(.key) \(.value | @base64)"' | write_volume "$directory" 644 ;;
      secret)
        api "$namespace/secrets/$source" | jq -r --arg volume "$volume" --slurpfile pod "$pod/json" '.data as $data
          | ($pod[0].spec.volumes[] | select(.name == $volume).secret.items) // ($data | keys | map({key: ., path: .}))
          | .[] | "\(.path) \($data[.key] // error("no key \(.key)"))"' | write_volume "$directory" 440
        ;;
      projected)
        account=$namespace/serviceaccounts/$(jq -r .spec.serviceAccountName "$pod/json")
        {
          post "$account/token" '{"spec": {}}' | jq -r '"token \(.status.token | @base64)"'
          api $namespace/configmaps/kube-root-ca.crt | jq -r '"ca.crt \(.data["ca.crt"] | @base64)"'
        } | write_volume "$directory" 440
        ;;
      *) fail "volumes of the kind $kind are not supported" ;;
    esac
  done < <(jq -r '.spec.volumes[] | .name as $name | del(.name) | to_entries[]
    | "\($name) \(.key) \(.value | .claimName // .secretName // .name)"' "$pod/json")
}

start_container() { # the JSON path of the container, network namespace
  local command
  api $namespace/configmaps | jq -r --slurpfile pod "$pod/json" --arg host "$address" '.items as $maps
    | ($pod[0] | .status.hostIP = $host) as $pod | "KUBERNETES_SERVICE_HOST=127.0.0.1", "KUBERNETES_SERVICE_PORT=6443",
      (select($pod.spec.enableServiceLinks) | "MILLRACE_HTTP_PORT=tcp://10.96.0.9:8080"),
      ($pod.spec'"$1"'.env[] | .valueFrom as $from | .name + "=" + (
        if $from.fieldRef then $pod | getpath($from.fieldRef.fieldPath / ".")
        elif $from.configMapKeyRef then $maps[] | select(.metadata.name == $from.configMapKeyRef.name).data[$from.configMapKeyRef.key]
        else .value end))' >"$pod/env$1"
  mapfile -t command < <(jq -r ".spec$1.command[]" "$pod/json")
  exec_in "$1" "$2" "${command[@]}"
}

probe_url() { # the name of a probe
  jq -r --arg probe "$1" --arg address "$address" ".spec$main"' | .[$probe].httpGet as $get
    | "\($get.scheme)://\($address):\(.ports[] | select(.name == $get.port).containerPort)\($get.path)"' "$pod/json"
}

passes() { # URL
  curl --silent --fail --insecure --noproxy '*' --max-time 10 --output /dev/null "$1"
}

probe() {
  local now=False
  ! passes "${readiness:=$(probe_url readinessProbe)}" || now=True
  [ $now != "$ready" ] || return 0
  if [ $now = True ] && ! { passes "$(probe_url startupProbe)" && passes "$(probe_url livenessProbe)"; }; then
    return
  fi
  report_status $now
}

report_status() { # True or False
  ready=$1
  api "$namespace/pods/$name/status" --request PATCH --header 'Content-Type: application/merge-patch+json' --output /dev/null --data \
    "{\"status\": {\"phase\": \"Running\", \"conditions\": [{\"type\": \"Ready\", \"status\": \"$1\", \"lastTransitionTime\": \"$(date -u +%FT%TZ)\"}]}}"
}

stop_container() {
  local hook status=0
  [ "$ready" = False ] || before_stop
  mapfile -t hook < <(jq -r ".spec$main.lifecycle.preStop.exec.command[]" "$pod/json")
  touch "$pod/stopping"
  (exec_in "$main" "pod$number" "${hook[@]}") || echo "the preStop hook of $name failed" >>"$home/violations"
  kill -TERM "$broker" 2>/dev/null || return 0
  touch "$pod/signaled"
  wait "$broker" || status=$?
  [ "$ready" = False ] || after_stop "$status"
}

# As "kubectl exec" does.
pod_exec() { # pod name, command...
  local pod=$home/$1 address
  read -r address _ <"$pod/own-name"
  (exec_in "$main" "pod${address##*.}" "${@:2}")
}
