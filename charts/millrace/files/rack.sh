#!/usr/bin/env bash
# Writes a label of the pod's node to /run/millrace/rack. The downward API does not offer the labels of nodes.
set -euo pipefail

fail() {
  echo "millrace: $*" >&2
  exit 1
}

api=$KUBERNETES_SERVICE_HOST
[[ $api != *:* ]] || api=[$api]
# The token is passed on standard input, so that it does not appear in the process list.
node=$(curl --silent --show-error --fail --noproxy '*' --max-time 10 --retry 5 --retry-connrefused \
  --cacert /etc/millrace/api/ca.crt --header @- \
  --header 'Accept: application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1' \
  "https://$api:$KUBERNETES_SERVICE_PORT/api/v1/nodes/$NODE_NAME?pretty=false" \
  <<<"Authorization: Bearer $(</etc/millrace/api/token)") ||
  fail "Cannot read the node $NODE_NAME from the Kubernetes API. The pod's service account must be allowed to get nodes."

# Labels contain no braces or quotes, and the quotes in annotations are escaped.
labels='"labels":\{([^}]*)\}'
[[ $node =~ $labels && ${BASH_REMATCH[1]} =~ \""$NODE_LABEL"\":\"([^\"]+)\" ]] ||
  fail "The node $NODE_NAME has no label $NODE_LABEL. Label the node, or change rack.nodeLabel or rack.enabled."
echo "${BASH_REMATCH[1]}" >/run/millrace/rack
echo "The rack of this broker is ${BASH_REMATCH[1]}."
