# Sourced by the client test scripts: extracts sarama and the Go version that it requires from Debian unstable packages into
# target/clients, without installing them.

home=$PWD/target/clients
sarama=$home/usr/share/gocode/src/github.com/IBM/sarama
if [ ! -d "$sarama" ]; then
  echo "$(basename "$0"): fetching sarama and Go, 160 MB" >&2
  mkdir -p "$home"/apt/{lists,cache/archives}/partial "$home/debs"
  keys=/usr/share/keyrings/debian-archive-keyring.gpg
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' | awk '/\/debian\/$/ && !n++')
  echo "deb [signed-by=$keys] $mirror unstable main" > "$home/apt/sources.list"
  touch "$home/apt/status"
  printf '%s "%s";\n' Dir::Etc::sourcelist "$home/apt/sources.list" Dir::Etc::sourceparts /dev/null \
    Dir::State::lists "$home/apt/lists" Dir::State::status "$home/apt/status" Dir::Cache "$home/apt/cache" > "$home/apt/conf"
  export APT_CONFIG=$home/apt/conf
  apt-get -qq update
  mapfile -t packages < <(apt-get -s install --no-install-recommends golang-go golang-github-ibm-sarama-dev \
    | awk '/^Inst golang/ { print $2 }')
  (cd "$home/debs" && apt-get -qq download "${packages[@]}" 2>/dev/null)
  for package in "$home"/debs/*.deb; do dpkg -x "$package" "$home"; done
  rm -r "$home/debs"
  unset APT_CONFIG
  # Use three brokers, and expect no latency from a proxy.
  sed -i 's/i <= 5; i++/i <= 3; i++/; s/minRequestLatencyInMs := 10/minRequestLatencyInMs := 0/' "$sarama"/functional_*test.go
fi

GOROOT=$(echo "$home"/usr/lib/go-1.*)
export GOROOT GOPATH=$home/usr/share/gocode GOCACHE=$home/cache GO111MODULE=off GOTOOLCHAIN=local
