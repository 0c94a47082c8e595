# Sourced by the client test scripts: starts brokers that are stopped, and whose data is deleted, when the script exits.

pids=() # killed on exit
data=
stop_all() {
  kill "${pids[@]}" 2>/dev/null || true
  wait "${pids[@]}" 2>/dev/null || true
  rm -rf "$data"
}
trap stop_all EXIT

# Starts brokers and waits until they are ready. Broker n listens on the base port plus n, and logs to $data/node-n.log.
start_nodes() { # script name, number of brokers, base port, configs for all brokers
  local self=$1 count=$2 below=$3 node settings
  shift 3
  [ -f target/millrace.jar ] || mvn -q -B -ntp -Dquick -DskipTests package
  data=$(mktemp -d "${TMPDIR:-/tmp}/millrace-$self.XXXXXX") brokers=()
  for node in $(seq "$count"); do
    brokers+=("127.0.0.1:$((below + node))")
    settings=(listeners="PLAINTEXT://127.0.0.1:$((below + node))" http.port=0 default.replication.factor="$count" "$@")
    [ "$count" = 1 ] || settings+=(node.id="$node" cluster.name="$self"
      cluster="$(seq -s, -f '127.0.0.1:%g' $((below + 101)) $((below + 100 + count)))")
    java -Xms64m -Xmx256m -XX:MaxDirectMemorySize=256m -XX:+UseSerialGC -jar target/millrace.jar start \
      --data "$data/$node" "${settings[@]/#/--set=}" > "$data/node-$node.log" 2>&1 &
    pids+=($!)
  done
  for node in $(seq "$count"); do
    timeout 300 grep -q -m1 ' ready in ' <(tail --pid="${pids[node - 1]}" -f -n +1 "$data/node-$node.log") \
      || { cat "$data/node-$node.log" >&2; echo "$self: broker $node did not become ready" >&2; exit 1; }
  done
}
