# Sourced by bin/test: selects by the commit what does not fit into every run of continuous integration.

SHARES=13

# Prints a number that grows by one with each commit. A shallow clone lacks the history to count, and uses the commit's hash.
commit_number() {
  case $(git rev-parse --is-shallow-repository 2>/dev/null) in
    false) git rev-list --count HEAD ;;
    true) echo $((16#$(git rev-parse HEAD | cut -c1-7))) ;;
    *) echo 0 ;;
  esac
}

# Prints the share of the "long" classes to run, from 1 to SHARES.
share() {
  local share=${MILLRACE_TEST_SHARE:-$(($(commit_number) % SHARES + 1))}
  if ! [[ $share =~ ^[1-9][0-9]?$ ]] || ((share > SHARES)); then
    echo "test: MILLRACE_TEST_SHARE is '$share'. Set it to a number from 1 to $SHARES." >&2
    return 1
  fi
  echo "$share"
}

# Prints the source paths of "long" classes below src/test/java. They are dealt out in turn, so each share has some of every kind.
long_classes() { # included | left-out
  local share
  share=$(share) || return
  (cd src/test/java && grep -rlx --include='*.java' '@Tag("long")' io) | LC_ALL=C sort |
    awk -v shares=$SHARES -v share="$share" -v wanted="$1" '((NR - 1) % shares + 1 == share) == (wanted == "included")'
}

print_share() {
  local share part
  share=$(share) || return
  echo "Share $share of $SHARES of the long test classes"
  for part in included left-out; do
    echo "${part/-/ }: $(long_classes $part | sed 's#.*/##; s#\.java$##' | xargs)" | fold -s -w 160
  done
}
