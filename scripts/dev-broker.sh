# Starts and stops a broker with --dev on free ports. Source it.

# Sets broker_pid and ready_line, and exports BROKER_HTTP and BROKER_KAFKA.
start_dev_broker() { # directory, command...
  local home=$1
  shift
  rm -rf "$home" && mkdir -p "$home" && mkfifo "$home/out"
  "$@" start --dev --data "$home/data" --set listeners=PLAINTEXT://127.0.0.1:0 --set http.port=0 >"$home/out" 2>"$home/log" &
  broker_pid=$!
  trap stop_dev_broker EXIT
  ready_line=$(timeout 120 grep -m 1 ' ready in ' "$home/out") || { cat "$home/log" >&2; return 1; }
  [[ $ready_line =~ kafka\ ([0-9.:]+).*http\ ([0-9.:]+) ]]
  export BROKER_KAFKA=${BASH_REMATCH[1]} BROKER_HTTP=http://${BASH_REMATCH[2]}
}

stop_dev_broker() {
  trap - EXIT
  kill "$broker_pid"
  wait "$broker_pid"
}
