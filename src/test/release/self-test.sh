#!/usr/bin/env bash
# Tests bin/release-check in a scratch repository, whose steps are shell commands.
# shellcheck disable=SC2016 # The commands are expanded when they run.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../.."
SCRATCH=$(mktemp -d)
export SCRATCH
trap 'rm -rf "$SCRATCH"' EXIT
mkdir -p "$SCRATCH"/{classes,first/docs}
cp -r --parents .gitignore pom.xml bin/release-check src/test/release "$SCRATCH/first"
cd "$SCRATCH/first"
echo jar >../millrace.jar
cat >src/test/release/steps.sh <<'END'
step good '^total' 'echo run >>"$SCRATCH/runs"; printf "total 3 \174 in /some/where/log\nbye\n"'
step bad '^total' 'echo broken; exit 3'
step rebuilds . 'echo other >target/millrace.jar'
step reader . 'timeout 60 cat "$SCRATCH/pipe"'
step writer . 'timeout 60 cp target/millrace.jar "$SCRATCH/pipe"'
END

commit() {
  git add -A
  git -c user.name=test -c user.email=test@example.com commit -q -m change
}

check() { # expected exit code, arguments
  local code=0 output
  output=$(bin/release-check --jar ../millrace.jar --class-path ../classes "${@:2}" 2>&1) || code=$?
  [ "$code" = "$1" ] || { echo "${*:2}: exit code $code instead of $1: $output" >&2; exit 1; }
}

expect() { # step, cells
  grep -q "^| $1 | .* | $2 |" docs/release-check.md || { echo "$1 lacks '$2' in: $(<docs/release-check.md)" >&2; exit 1; }
}

expect_runs() {
  [ "$(wc -l <../runs)" = "$1" ] || { echo "the step did not run $1 times" >&2; exit 1; }
}

git init -q
commit
check 2 --only good # The jar has no SBOM.
printf '%s\n' META-INF/third-party/millrace.cdx.json jar >../millrace.jar
check 2 --only good,typo
check 1 --only bad,good,rebuilds
expect good 'passed | total 3 in log'
expect bad 'FAILED (exit code 3) | broken'
expect rebuilds 'FAILED (the jar changed)'
expect reader 'not run'

# These two steps end only if they run at the same time.
mkfifo ../pipe
check 0 --only reader &
check 0 --only writer
wait $!
expect reader 'passed | jar'
expect writer passed

commit
git clone -q . ../second
cd ../second
check 0 --only good
expect_runs 1

echo >>pom.xml
check 2 --only good --force
commit
check 0 --only good
expect_runs 2
expect good passed
expect writer 'passed, on other product code'

echo changed >../millrace.jar
check 2 --only bad
echo 'bin/release-check passed its tests'
