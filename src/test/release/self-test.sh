#!/usr/bin/env bash
# Tests bin/release-check in a scratch repository, whose steps are shell commands.
# shellcheck disable=SC2016 # The commands are expanded when they run.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../.."
SCRATCH=$(mktemp -d)
export SCRATCH
trap 'rm -rf "$SCRATCH"' EXIT
src/test/release/verdicts-test.sh
mkdir -p "$SCRATCH"/{classes,first/{docs/inside,src/main/parser}}
cp -r --parents .gitignore bin/release-check src/test/release docs/inside/release-check.md "$SCRATCH/first"
cd "$SCRATCH/first"
echo jar >../millrace.jar
touch src/main/parser/Parser.java
echo '- Written by hand.' >>docs/inside/release-check.md
cat >src/test/release/steps.sh <<'END'
row Counts 'total #|# more' records '# absent' others
step good '^total' 'echo run >>"$SCRATCH/runs"; printf "total 1234000\tin /some/where/log\nbye\n"'
step more . 'echo 567 more'
row Failures
step bad '^total' 'echo broken; exit 3'
step rebuilds . 'echo other >target/millrace.jar'
row Pipe
step reader . 'timeout 60 cat "$SCRATCH/pipe"'
step writer . 'timeout 60 cp target/millrace.jar "$SCRATCH/pipe"'
row Parsers
step fuzz . true
parser src/main/parser
step misspelled . true
parser src/main/parsre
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

expect() { # md or tsv, pattern
  grep -q -- "$2" "docs/inside/release-check.$1" || { echo "'$2' is not in: $(<"docs/inside/release-check.$1")" >&2; exit 1; }
}

expect_runs() {
  [ "$(wc -l <../runs)" = "$1" ] || { echo "the step did not run $1 times" >&2; exit 1; }
}

set_version() { # version
  echo "  <version>$1</version>" >pom.xml
  commit
}

expect_listed() { # step, result
  local listed
  listed=$(bin/release-check --list --only "$1" | sed -n "1s/^$1 *//p")
  [ "$listed" = "$2" ] || { echo "$1 is listed as '$listed' instead of '$2'" >&2; exit 1; }
}

git init -q
set_version 1.0.0-rc.1
first=$(git rev-parse --short=8 HEAD)
check 2 --only good # The jar has no SBOM.
printf '%s\n' META-INF/third-party/millrace.cdx.json jar >../millrace.jar
check 2 --only good,typo
check 1 --only bad,good,fuzz,misspelled,rebuilds
expect tsv $'^good\t1.0.0\t'"$first"$'\t.*\tpassed\ttotal 1234000 in log$'
expect tsv $'^bad\t.*\tFAILED (exit code 3)\tbroken$'
expect tsv $'^rebuilds\t.*\tFAILED (the jar changed)'
expect md "^| Counts | 1,234,000 records, [0-9]* min | 1 of 2 steps run and passed | $first |"
expect md '^| Failures |  | \*\*FAILED\*\*: `bad`, `rebuilds` |'
expect md '^| Pipe |  | not run |  |'
expect md 'not run on this version: `more`, `reader`, `writer`\.$'

# These two steps end only if they run at the same time.
mkfifo ../pipe
check 0 --only reader &
check 0 --only writer
wait $!
expect md '^| Pipe | .* | passed |'

# A result holds in another clone, after a fix, and for the release that follows a candidate. A failed step is repeated.
commit
git clone -q . ../second
cd ../second
touch src/main/Fix.java
check 2 --only more # The fix is not committed.
set_version 1.0.0
second=$(git rev-parse --short=8 HEAD)
check 1 --only good,more,bad
expect_runs 1
expect md "^| Counts | 1,234,567 records, [0-9]* min | passed | $first, $second |"
check 0 --only good --force
expect_runs 2
expect md "^| Counts | .* | passed | $second |"

echo changed >../millrace.jar
check 2 --only bad # Earlier steps tested another jar of the same code.

# A new version keeps only the results of parsers that have not changed.
set_version 1.1.0
check 0 --refresh
expect md '^| Counts |  | not run |  |'
expect md '^| Failures |  | not run |  |'
expect md "^| Parsers | .* | $first (1.0.0, same parser) |"
expect md '^- Written by hand\.$'
expect_listed fuzz passed
expect_listed misspelled 'not run'
git clone -q --depth 1 "file://$PWD" ../shallow
(cd ../shallow && expect_listed fuzz 'not run')
echo change >src/main/parser/Parser.java
commit
expect_listed fuzz 'not run'
echo 'bin/release-check passed its tests'
