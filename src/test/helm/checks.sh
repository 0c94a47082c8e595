# Sourced by the chart's tests: progress and assertions.
# shellcheck shell=bash

export chart=charts/millrace

step() {
  printf 'helm-test: [%3d s] %s\n' "$SECONDS" "$*"
}

fail() {
  echo "helm-test: FAILED: $*" >&2
  exit 1
}

contains() { # text, expected parts...
  local part
  for part in "${@:2}"; do
    [[ $1 == *"$part"* ]] || fail "expected '$part' in:"$'\n'"$1"
  done
}

lacks() { # text, unexpected part
  [[ $1 != *"$2"* ]] || fail "did not expect '$2' in:"$'\n'"$1"
}

equal() { # what, actual, expected
  [ "$2" = "$3" ] || fail "$1 is '$2' instead of '$3'"
}

# Runs a command, and shows its standard error only if it fails.
quietly() {
  local errors
  { errors=$("$@" 2>&1 >&3); } 3>&1 || fail "$* failed: $errors"
}

rejected() { # part of the error, command...
  local output
  ! output=$("${@:2}" 2>&1) || fail "${*:2} succeeded"
  contains "$output" "$1"
}

await() { # what, command...
  local deadline=$((SECONDS + 600))
  until "${@:2}" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "timed out waiting until $1"
    sleep 2
  done
}
