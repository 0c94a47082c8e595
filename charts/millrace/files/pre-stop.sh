#!/usr/bin/env bash
# Delays SIGTERM while another broker is down or behind: pre-stop.sh URL SECONDS
# A StatefulSet update waits only for the pods that it has already replaced, and "kubectl delete pod" waits for none.
set -u

while ((SECONDS < $2)); do
  # The request stays in the pod and carries no secret. A broker that does not respond is not waited for.
  status=$(curl --silent --insecure --noproxy '*' --max-time 10 --output /tmp/safe-to-stop --write-out '%{http_code}' "$1")
  [ "$status" = 503 ] || exit 0
  sleep 2
done
# Kubernetes reports this in a FailedPreStopHook event, and then stops the broker.
echo "Stopping after $2 s, although it is not safe: $(</tmp/safe-to-stop)" >&2
exit 1
