# Sourced by the scripts that run third-party suites: counts every outcome, so that a summary hides none of them.

declare -A expected # The reasons for expected failures, by test name. A name can contain the wildcard *.
passed=0 failed=0 failed_as_expected=0 skipped=0 passed_unexpectedly=0

# Sets reason to why a test is expected to fail. Fails for other tests.
is_expected() { # test
  local name
  for name in "${!expected[@]}"; do
    # shellcheck disable=SC2053 # The name is a pattern.
    [[ $1 != $name ]] || { reason=${expected[$name]}; return 0; }
  done
  return 1
}

count_pass() { # test
  passed=$((passed + 1))
  is_expected "$1" || return 0
  passed_unexpectedly=$((passed_unexpectedly + 1))
  echo "$1 passed, although it is listed as an expected failure: $reason"
}

count_failure() { # test, log
  is_expected "$1" || { count_error "$1 FAILED, see $2"; return; }
  failed_as_expected=$((failed_as_expected + 1))
  echo "$1 failed as expected: $reason"
}

# Counts a failure that is never expected.
count_error() { # message
  failed=$((failed + 1))
  echo "$1"
}

# Reads the output of JUnit's console launcher with --details=testfeed. Each invocation of a test counts, and so does a failed class.
count_junit() { # log, number of launches
  local verdict test failures=0
  # A line is "JUnit Jupiter > Class > test(...) > test [n] :: VERDICT", or "JUnit Jupiter > Class :: VERDICT" if a whole class fails.
  while read -r verdict test; do
    if [ "$verdict" = SUCCESSFUL ]; then
      count_pass "$test"
    else
      count_failure "$test" "$1"
      failures=$((failures + 1))
    fi
  done < <(sed -nE -e 's/^JUnit Jupiter > ([^ ]*) :: FAILED$/FAILED \1/p' \
    -e 's/^JUnit Jupiter > ([^ ]*) > ([A-Za-z0-9_]*).* :: (FAILED|SUCCESSFUL)$/\3 \1.\2/p' "$1")
  skipped=$((skipped + $(junit_total "$1" 'tests (skipped|aborted)')))
  if [ "$(grep -ac '^Test run finished' "$1")" != "$2" ]; then
    count_error "a test JVM exited before it had finished, see $1"
  elif ((failures < $(junit_total "$1" '(tests|containers) failed'))); then
    count_error "JUnit counted more failures than are listed here, see $1"
  fi
}

junit_total() { # log, pattern of the launcher's counters
  awk -v counter="^\\\\[ +[0-9]+ $2 +\\\\]" '$0 ~ counter { sum += $2 } END { print sum + 0 }' "$1"
}

# Reads the output of a Go test binary with -test.v. Subtests count with their parent.
count_go() { # log
  local verdict test
  while read -r verdict test; do
    case $verdict in
      PASS) count_pass "$test" ;;
      FAIL) count_failure "$test" "$1" ;;
      SKIP) skipped=$((skipped + 1)) ;;
    esac
  done < <(sed -nE 's/^--- (PASS|FAIL|SKIP): ([^ ]*) .*/\1 \2/p' "$1")
  grep -aqxE 'PASS|FAIL' "$1" || count_error "the test program exited before it had finished, see $1"
}

# Prints the summary. Fails if a test failed unexpectedly, or if none passed.
summarize() { # what the script did not run, if anything
  local excused=''
  [ "$passed_unexpectedly" = 0 ] || excused="; $passed_unexpectedly of those that passed are listed as expected failures"
  echo "$passed passed, $failed failed, $failed_as_expected failed as expected, $skipped skipped${1:+; $1}$excused"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
