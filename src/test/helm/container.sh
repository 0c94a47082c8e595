# Sourced by cluster.sh: what a container runtime and a network plugin do for the kubelet. A pod's files are in the directory $pod.
# shellcheck shell=bash disable=SC2154

subnet=10.244.0

# Builds a root file system with the host's programs and the layout of docker/Dockerfile.
build_image() { # jar
  local path jdk
  image=$home/image
  jdk=$(readlink -f "$(command -v java)")
  jdk=${jdk%/bin/java}
  mkdir -p "$image"/{proc,dev,sys,tmp,run/millrace,var/lib/millrace,opt/millrace/{bin,lib}} \
    "$image"/etc/millrace/{config,tls,cluster-tls,auth,api,secrets/ann}
  for path in /usr /bin /lib /lib64 /etc/alternatives /etc/ssl /etc/java* "$jdk"; do
    [ -d "$path" ] || continue
    mkdir -p "$image$path"
    mount --bind -o ro "$path" "$image$path"
  done
  echo 'hosts: files' >"$image/etc/nsswitch.conf"
  echo 'nameserver 127.0.0.1' >"$image/etc/resolv.conf"
  echo 'millrace:x:10001:10001::/nonexistent:/bin/false' >"$image/etc/passwd"
  touch "$image/etc/hosts"
  cp bin/millrace bin/share-classes "$image/opt/millrace/bin"
  cp "$1" "$image/opt/millrace/lib/millrace.jar"
  # An image can set configs in its environment. They must not override those of the chart.
  image_env=(PATH=/usr/bin:/bin HOME=/nonexistent "JAVA_HOME=$jdk" MILLRACE_LISTENERS=PLAINTEXT://0.0.0.0:9092 MILLRACE_LOG_DIRS=/var/lib/millrace MILLRACE_ENTRY_POINT=none)
}

create_network() {
  ip link set lo up
  ip link add pods type bridge
  ip address add $subnet.1/24 dev pods
  ip link set pods up
  mkdir -p /run/netns "$home/dns"
  mount -t tmpfs tmpfs /run/netns
  publish_names
  mount --bind "$home/hosts" /etc/hosts
}

connect_pod() { # the last byte of its address
  local namespace=pod$1
  ip netns add "$namespace"
  ip link add "$namespace" type veth peer name eth0 netns "$namespace"
  ip link set "$namespace" master pods up
  ip -n "$namespace" address add "$subnet.$1/24" dev eth0
  ip -n "$namespace" link set eth0 up
  ip -n "$namespace" link set lo up
}

# Rewrites the hosts files, which stand in for DNS, from $home/dns. As in Kubernetes, a pod always knows its own name.
publish_names() {
  local own
  cat <(echo '127.0.0.1 localhost') "$home"/dns/* >"$home/hosts"
  for own in "$home"/pods/*/own-name; do
    cat "$own" <(grep -vF " $(cut -d ' ' -f 2 "$own")" "$home/hosts") >"${own%/*}/hosts"
  done
}

# Replaces the files of a volume at once, through the link ..data, as the kubelet does. Reads lines of a name and base64 content.
write_volume() { # directory, mode
  local name content version
  mkdir -p "$1"
  version=$(mktemp -d "$1/..version.XXXXXX")
  while read -r name content; do
    base64 -d <<<"$content" >"$version/$name"
    chmod "$2" "$version/$name"
    [ -L "$1/$name" ] || ln -s "..data/$name" "$1/$name"
  done
  chmod 755 "$version"
  chgrp -R 10001 "$version"
  ln -s "${version##*/}" "$1/..next"
  mv -T "$1/..next" "$1/..data"
}

# Replaces this process with a command in a container of the pod, as its user and on a read-only root file system.
exec_in() { # the JSON path of the container, network namespace or '' for the test's, command...
  local variables mounts
  mapfile -t variables <"$pod/env$1"
  mapfile -t mounts < <(jq -r ".spec$1.volumeMounts[] | .name, .mountPath, if .readOnly then \"ro\" else \"rw\" end" "$pod/json")
  # shellcheck disable=SC2016
  exec ${2:+nsenter "--net=/run/netns/$2"} unshare --mount bash -ec '
    image=$1 pod=$2 user=$3
    shift 3
    mount --rbind "$image" "$image"
    for path in /proc /dev /sys; do mount --rbind $path "$image$path"; done
    mount --bind -o ro "$pod/hosts" "$image/etc/hosts"
    while [ "$1" != -- ]; do mount --bind -o "$3" "$pod/volumes/$1" "$image$2"; shift 3; done
    mount -o remount,bind,ro "$image"
    exec chroot --userspec "$user" --groups "" "$image" /usr/bin/env -i "${@:2}"' container \
    "$image" "$pod" "$(jq -r '.spec.securityContext | "\(.runAsUser):\(.runAsGroup)"' "$pod/json")" "${mounts[@]}" -- \
    "${image_env[@]}" "${variables[@]}" "${@:3}"
}
