#!/usr/bin/env bash
# Runs Orders.java and a worker against a broker that was started with --dev. The first run fails inside its transaction.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

http=${BROKER_HTTP:-http://127.0.0.1:8080}
kafka=${BROKER_KAFKA:-127.0.0.1:9092}
jar=${MILLRACE_JAR:-../../target/millrace.jar}
java=(java -XX:TieredStopAtLevel=1)
sent=$(mktemp)
trap 'jobs -p | xargs -r kill; wait; rm "$sent"' EXIT

request() { curl -sS --fail-with-body -X "$1" "$http$2" -H 'Content-Type: application/json' -d "$3"; }

await() { # description, path, jq condition
  for _ in $(seq 600); do
    [ "$(curl -sS "$http$2" | jq "$3")" != true ] || { echo "ok: $1"; return; }
    sleep 0.2
  done
  echo "FAILED: $1: $(curl -sS "$http$2")" >&2
  return 1
}

request POST /testing/reset '{"topics":{"orders":1,"confirmed-orders":1}}' >/dev/null
"${java[@]}" -jar "$jar" queue create emails --attempts 5 --backoff 10s --http "$http"
"${java[@]}" -jar "$jar" queue work emails --http "$http" -- jq -r .template >"$sent" &
request POST /api/v1/topics/orders/records '{"id":17}' >/dev/null

# The broker rejects the event, so the transaction aborts.
request PATCH /admin/topics/confirmed-orders/configs '{"configs":{"max.message.bytes":"1"}}' >/dev/null
status=0
timeout 120 "${java[@]}" -cp "$jar" Orders.java "$kafka" 2s >/dev/null 2>&1 || status=$?
[ "$status" = 1 ] || { echo "FAILED: the first run exited with $status" >&2; exit 1; }
request PATCH /admin/topics/confirmed-orders/configs '{"configs":{"max.message.bytes":null}}' >/dev/null
"${java[@]}" -cp "$jar" Orders.java "$kafka" 2s >/dev/null &

await 'the offset is committed' /admin/groups/shop/watch '.partitions[0].committed == 1'
await 'both jobs are done' /api/v1/topics/emails/queues/emails '.done >= 2 and .waiting + .locked + .delayed == 0'
diff "$sent" <(printf 'confirmation\nreminder\n')
echo 'ok: each email is sent once'
