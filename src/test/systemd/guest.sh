# The guest's part of scripts/systemd-test. It runs as root after each boot, in a directory with older.deb and newer.deb.
set -euo pipefail

config=/etc/millrace/millrace.properties
edited_port=8090
port=8080

fail() {
  journalctl --no-pager -n 60 -u millrace
  echo "FAILED: $*"
  exit 1
}

step() {
  echo "systemd-test: $* (${SECONDS} s after this boot)"
}

await() { # what, command
  local deadline=$((SECONDS + 1200))
  until "${@:2}" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "timed out waiting until $1."
    sleep 2
  done
}

unit() { # property
  systemctl show --value -p "$1" millrace
}

http() { # path, options of curl
  curl --silent --show-error --fail-with-body "127.0.0.1:$port$1" "${@:2}"
}

apt() {
  DEBIAN_FRONTEND=noninteractive apt-get -qq -y -o Dpkg::Use-Pty=0 "$@" >apt.log 2>&1 || fail "apt-get $*: $(<apt.log)"
  ! grep -i 'warning' apt.log || fail "apt-get $* printed a warning."
}

logged() { # invocation ID, pattern
  grep -E "$2" <(journalctl -o cat "_SYSTEMD_INVOCATION_ID=$1" + "INVOCATION_ID=$1")
}

is_ready() {
  [ "$(unit ActiveState)/$(unit NRestarts)" = active/0 ] || return 0 # Reported by the caller.
  http /health/ready
}

# Nothing in this script starts the service. Saves the ID of its run for expect_stopped.
expect_running() { # package
  local version
  await 'the broker is ready' is_ready
  [ "$(unit ActiveState)/$(unit NRestarts)" = active/0 ] || fail "the service is $(unit ActiveState) after $(unit NRestarts) restarts."
  unit InvocationID >invocation
  version=$(dpkg-deb -f "$1" Version)
  await "the broker logs the version $version" logged "$(<invocation)" "^Millrace ${version/\~/-} ready in "
  expect_hardened "$(unit MainPID)"
}

expect_hardened() { # process ID
  local inside=(nsenter --target "$1" --mount) directory
  [ "$(stat -c %U:%G "/proc/$1")" = millrace:millrace ] || fail 'the broker does not run as the user millrace.'
  grep -qP '^NoNewPrivs:\t1' "/proc/$1/status" || fail 'NoNewPrivileges is not in force.'
  grep -qE '^Max open files +1000000 ' "/proc/$1/limits" || fail 'LimitNOFILE is not in force.'
  touch /tmp/outside /home/outside
  "${inside[@]}" test ! -e /tmp/outside || fail 'PrivateTmp is not in force.'
  "${inside[@]}" test ! -e /home/outside || fail 'ProtectHome is not in force.'
  "${inside[@]}" test ! -e /dev/vda || fail 'PrivateDevices is not in force.'
  for directory in /usr /etc; do
    "${inside[@]}" test ! -w "$directory" || fail "ProtectSystem is not in force for $directory."
  done
}

expect_stopped() {
  await 'systemd logs the end of the service' logged "$(<invocation)" 'Deactivated successfully|Failed with result'
  logged "$(<invocation)" 'Deactivated successfully' >/dev/null || fail 'systemd reports that the service failed.'
  await 'the broker logs a clean shutdown' logged "$(<invocation)" '^Millrace stopped'
  ! logged "$(<invocation)" ' ERROR |left-over process|remains running' || fail 'the log of the service has errors.'
}

expect_gone() {
  expect_stopped
  ! grep -qsP "^Uid:\t$uid\t" /proc/[0-9]*/status || fail 'a process of the service is still running.'
  [[ ! -e /usr/share/millrace && ! -e /var/cache/millrace ]] || fail "files are left: $(find /usr/share/millrace /var/cache/millrace)"
}

# Produces a record, and reads it and all earlier ones.
expect_records() { # value
  local answer
  answer=$(http /api/v1/topics/orders/records -H 'Content-Type: text/plain' -d "record-$1") || fail "cannot produce: $answer"
  echo "record-$1" >>produced
  answer=$(http '/topics/orders/search?value=record-') || fail "cannot read: $answer"
  [ "$(grep -o 'record-[a-z]\+' <<<"$answer" | sort)" = "$(sort produced)" ] || fail "expected $(xargs <produced), but read $answer"
}

expect_edits() {
  sha256sum --quiet -c edited || fail 'an edited file has changed.'
  grep -qa -- -Xmx300m "/proc/$(unit MainPID)/cmdline" || fail 'MILLRACE_HEAP in /etc/default/millrace has no effect.'
}

has_archive() {
  [ -n "$(find /var/cache/millrace -name 'millrace-*.jsa' -newer upgraded)" ]
}

before_reboot() {
  step 'Install and purge'
  apt install ./newer.deb
  expect_running newer.deb
  uid=$(id -u millrace)
  apt purge millrace
  expect_gone
  [[ -e /var/lib/millrace/meta.properties && ! -e /etc/millrace ]] || fail 'the purge deleted the data, or left the config.'
  rm -r /var/lib/millrace
  deluser --quiet millrace

  step 'Install the previous release'
  apt install ./older.deb
  expect_running older.deb
  http /admin/topics --json '{"topic_name":"orders"}' >/dev/null || fail 'cannot create a topic.'
  expect_records installed
  echo "http.port=$edited_port" >>"$config"
  echo MILLRACE_HEAP=300m >>/etc/default/millrace
  sha256sum "$config" /etc/default/millrace >edited

  step 'Upgrade'
  touch upgraded
  apt install ./newer.deb
  expect_stopped
  port=$edited_port
  expect_running newer.deb
  expect_edits
  expect_records upgraded

  step 'Wait for the CDS archive'
  await 'the package or the service has created the CDS archive' has_archive

  step 'Reboot'
  systemctl reboot
}

after_reboot() {
  port=$edited_port uid=$(id -u millrace)
  expect_stopped
  expect_running newer.deb
  expect_edits
  expect_records rebooted
  grep -q '/var/cache/millrace/millrace-.*\.jsa$' "/proc/$(unit MainPID)/maps" || fail 'the broker does not use its CDS archive.'

  step 'Remove, and install again'
  apt remove millrace
  expect_gone
  apt install ./newer.deb
  expect_running newer.deb
  expect_edits
  expect_records reinstalled

  journalctl --no-pager -o cat -u millrace
  echo "passed: install, upgrade from $(dpkg-deb -f older.deb Version) to $(dpkg-deb -f newer.deb Version), reboot and removal" \
    "under $(systemctl --version | sed -n '1s/ (.*//p')"
  systemctl poweroff
}

if [ -e upgraded ]; then after_reboot; else before_reboot; fi
