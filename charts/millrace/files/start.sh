#!/usr/bin/env bash
# Starts the broker of a pod. Adds the configs that differ between pods, and those that contain the password of admin.
set -euo pipefail
umask 007

run=/run/millrace
id=${POD_NAME##*-}
host=$POD_NAME.$BROKER_DOMAIN

fail() {
  echo "millrace: $*" >&2
  exit 1
}

# Escapes text for a quoted JAAS value, or for a value in a properties file.
escape() {
  local text=${1//\\/\\\\}
  printf %s "${text//\"/\\\"}"
}

listeners=INTERNAL://:9092
advertised=INTERNAL://$host:9092
names=(internal)
if [ -n "${EXTERNAL_HOST:-}" ]; then
  external=${EXTERNAL_HOST//\{id\}/$id}
  [[ $external != *:* ]] || external=[$external]
  listeners+=,EXTERNAL://:9094
  advertised+=,EXTERNAL://$external:${EXTERNAL_PORT:-$((FIRST_NODE_PORT + id))}
  names+=(external)
fi
# The data is in a subdirectory, because the root of a volume can contain lost+found and belongs to root.
configs=("node.id=$id" "listeners=$listeners" "advertised.listeners=$advertised" log.dirs=/var/lib/millrace/data http.host=0.0.0.0 http.port=8080)
[ -z "$BROKER_LIST" ] || configs+=("cluster=$BROKER_LIST" "cluster.listen=$host:5701")
[ ! -f $run/rack ] || configs+=("broker.rack=$(<$run/rack)")

# client.properties is for the commands that an operator runs in the pod.
echo "security.protocol=$SECURITY_PROTOCOL" >$run/client.properties
if [ -f /etc/millrace/tls/ca.crt ]; then
  printf '%s\n' ssl.truststore.type=PEM ssl.truststore.location=/etc/millrace/tls/ca.crt >>$run/client.properties
fi
if [[ $SECURITY_PROTOCOL == SASL_* ]]; then
  # Bash would drop the NUL bytes of UTF-16 text.
  password=$(tr '\0' '\1' </etc/millrace/auth/password)
  password=${password#$'\xef\xbb\xbf'}
  password=${password%$'\r'}
  [[ -n $password && $password != *[[:cntrl:]]* ]] ||
    fail "The password in the secret of auth.existingSecret must be one line of UTF-8 text, and not empty."
  module='org.apache.kafka.common.security.plain.PlainLoginModule required'
  echo "$module user_admin=\"$(escape "$password")\";" >$run/jaas
  for name in "${names[@]}"; do
    configs+=("listener.name.$name.plain.sasl.jaas.config.file=$run/jaas")
  done
  printf '%s\n' sasl.mechanism=PLAIN \
    "sasl.jaas.config=$(escape "$module username=\"admin\" password=\"$(escape "$password")\";")" >>$run/client.properties
fi

exec /opt/millrace/bin/millrace start --config /etc/millrace/config/millrace.properties "${configs[@]/#/--set=}"
