# Sourced by cluster.sh: starts etcd, kube-apiserver and kube-controller-manager on the loopback interface, with their files in $home.
# shellcheck shell=bash disable=SC2154

server=https://127.0.0.1:6443

api() { # path, curl arguments...
  curl --silent --show-error --fail --noproxy '*' --cacert "$home/api.crt" --header "Authorization: Bearer $token" "${@:2}" "$server$1"
}

start_control_plane() {
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >"$home/tokens.csv"
  quietly openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=kubernetes \
    -addext subjectAltName=IP:127.0.0.1 -keyout "$home/api.key" -out "$home/api.crt"
  export KUBECONFIG=$home/kubeconfig KUBECACHEDIR=$home/cache HELM_CACHE_HOME=$home/cache
  (umask 077 && cat >"$KUBECONFIG") <<CONFIG
apiVersion: v1
kind: Config
current-context: test
clusters: [{name: test, cluster: {server: "$server", certificate-authority: "$home/api.crt"}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: admin, namespace: test}}]
CONFIG

  etcd --data-dir "$home/etcd" --unsafe-no-fsync --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \
    --listen-peer-urls http://127.0.0.1:2380 >"$home/logs/etcd.log" 2>&1 &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none \
    --tls-cert-file "$home/api.crt" --tls-private-key-file "$home/api.key" --token-auth-file "$home/tokens.csv" --authorization-mode RBAC \
    --service-account-issuer $server --service-account-key-file "$home/api.crt" --service-account-signing-key-file "$home/api.key" \
    --service-cluster-ip-range 10.96.0.0/24 --enable-priority-and-fairness=false >"$home/logs/kube-apiserver.log" 2>&1 &
  await 'the API server is ready' api /readyz
  kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false --root-ca-file "$home/api.crt" \
    --controllers statefulset,disruption,root-ca-cert-publisher >"$home/logs/kube-controller-manager.log" 2>&1 &
  objects | quietly kubectl create --validate=false --filename - >/dev/null
}

# A namespace that admits only restricted pods, nodes in three zones, and stand-ins for the CRDs of the Prometheus Operator.
objects() {
  local node kind
  echo '{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "test", "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}'
  for node in 0 1 2 3; do
    jq -n --arg name "node-$node" --arg zone "zone-$((node % 3))" '{apiVersion: "v1", kind: "Node", metadata: {name: $name,
      labels: {"topology.kubernetes.io/zone": $zone}, annotations: {"topology.kubernetes.io/zone": "not-a-label"}}}'
  done
  for kind in ServiceMonitor PrometheusRule; do
    jq -n --arg kind $kind --arg plural "${kind,,}s" '{apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition",
      metadata: {name: "\($plural).monitoring.coreos.com"},
      spec: {group: "monitoring.coreos.com", scope: "Namespaced", names: {kind: $kind, plural: $plural}, versions: [{name: "v1",
        served: true, storage: true, schema: {openAPIV3Schema: {type: "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}'
  done
}
