#!/usr/bin/env bash
# Tests how the scripts for third-party suites count results (scripts/verdicts.sh).
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../.."
log=$(mktemp)
trap 'rm -f "$log"' EXIT

# Recorded from JUnit's console launcher. Two of the skipped tests are in a disabled class, which has no line.
junit=$(cat <<'END'
JUnit Jupiter > FeedTest > excused() :: FAILED
JUnit Jupiter > FeedTest > passes() :: SUCCESSFUL
JUnit Jupiter > FeedTest > assumes() :: ABORTED
JUnit Jupiter > FeedTest > some(int) > [1] 1 :: SUCCESSFUL
JUnit Jupiter > FeedTest > some(int) > [2] 2 :: FAILED
JUnit Jupiter > FeedTest > some(int) > [3] 3 :: FAILED
JUnit Jupiter > FeedTest > disabled() :: SKIPPED
JUnit Jupiter > FeedTest > excusedButPasses() :: SUCCESSFUL
JUnit Jupiter > BrokenTest :: FAILED
Test run finished after 738 ms
[         1 containers skipped    ]
[         0 containers aborted    ]
[         4 containers successful ]
[         1 containers failed     ]
[         3 tests skipped         ]
[         1 tests aborted         ]
[         3 tests successful      ]
[         3 tests failed          ]
END
)
go='--- PASS: TestA (0.01s)
    --- PASS: TestA/part (0.00s)
--- SKIP: TestB (0.00s)
--- FAIL: TestC (0.02s)'

check() { # log, names of expected failures, counting command, exit code and summary
  local actual
  echo "$1" >"$log"
  actual=$(
    set -f
    source scripts/verdicts.sh
    for name in $2; do expected[$name]=reason; done
    "$3" "$log" 1 >/dev/null
    code=0
    summary=$(summarize) || code=$?
    echo "$code: $summary"
  )
  [ "$actual" = "$4" ] || { echo "'$actual' instead of '$4' for: $1" >&2; exit 1; }
}

all='FeedTest.excused FeedTest.some BrokenTest'
also='of those that passed are listed as expected failures'
check "$junit" '' count_junit '1: 3 passed, 4 failed, 0 failed as expected, 4 skipped'
check "$junit" 'FeedTest.excused*' count_junit "1: 3 passed, 3 failed, 1 failed as expected, 4 skipped; 1 $also"
check "$junit" "$all" count_junit "0: 3 passed, 0 failed, 4 failed as expected, 4 skipped; 1 $also"
check "${junit/BrokenTest/A display name}" "$all" count_junit "1: 3 passed, 1 failed, 3 failed as expected, 4 skipped; 1 $also"
check "${junit%%Test run*}" "$all" count_junit "1: 3 passed, 1 failed, 4 failed as expected, 0 skipped; 1 $also"

check "$go"$'\nFAIL' '' count_go '1: 1 passed, 1 failed, 0 failed as expected, 1 skipped'
check "$go"$'\nFAIL' TestC count_go '0: 1 passed, 0 failed, 1 failed as expected, 1 skipped'
check "$go"$'\npanic: test timed out' TestC count_go '1: 1 passed, 1 failed, 1 failed as expected, 1 skipped'
check PASS '' count_go '1: 0 passed, 0 failed, 0 failed as expected, 0 skipped'
echo 'scripts/verdicts.sh passed its tests'
