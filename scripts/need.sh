# Sourced by the other scripts: checks that a program is available, and installs it when run as root.

need() { # program, Debian package
  command -v "$1" >/dev/null || install_package "$@"
}

need_maven() { # Debian's and conda-forge's are too old.
  command -v mvn >/dev/null && return
  echo "$(basename "$0"): mvn is missing. Install Maven 3.10 or later from https://maven.apache.org." >&2
  exit 1
}

need_node() {
  if command -v node >/dev/null && [ "$(node -p 'parseInt(process.versions.node)')" -lt 26 ]; then
    echo "$(basename "$0"): Node.js 26 or later is required, but the PATH has $(node --version)." >&2
    exit 1
  fi
  need_conda npm nodejs
}

need_header() { # C header, Debian package
  gcc -E -include "$1" - </dev/null >/dev/null 2>&1 || install_package "$@"
}

install_package() { # what is missing, Debian package
  local self; self=$(basename "$0")
  if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    echo "$self: installing $2 ..." >&2
    # On a new machine, another installation may be in progress. Wait for its lock.
    local wait=(-o DPkg::Lock::Timeout=300)
    { apt-get -qq "${wait[@]}" update && DEBIAN_FRONTEND=noninteractive apt-get -qq "${wait[@]}" install -y "$2"; } \
      >/dev/null && return
  fi
  echo "$self: $1 is missing. Install it, for example with: apt-get install $2" >&2
  exit 1
}

# For programs that Debian does not have, or only in too old a version. Installs them under target/ with micromamba, and adds them to the PATH.
need_conda() { # program, conda-forge package
  command -v "$1" >/dev/null && return
  local self prefix=$PWD/target/conda/$2
  self=$(basename "$0")
  if [ ! -x "$prefix/bin/$1" ] && command -v micromamba >/dev/null; then
    echo "$self: installing $2 ..." >&2
    micromamba create -q -y -p "$prefix" -c conda-forge "$2" >/dev/null || true # Reported below.
  fi
  if [ ! -x "$prefix/bin/$1" ]; then
    echo "$self: $1 is missing. Put it on the PATH, or install micromamba, with which this script gets $2 from conda-forge." >&2
    exit 1
  fi
  PATH=$PATH:$prefix/bin
}
