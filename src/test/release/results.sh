# Keeps the last result of each step in a file, and writes the page from that file.
# shellcheck disable=SC2154 # Shares its variables with bin/release-check.

results=$root/docs/inside/release-check.tsv
page=$root/docs/inside/release-check.md
marker='<!-- bin/release-check writes everything above this line. -->'

is_unchanged() { # directory, commit
  local before
  before=$(git rev-parse --quiet --verify "$2:$1") && [ "$before" = "$(git rev-parse --quiet --verify "$commit:$1")" ]
}

# Sets result, and unless that is "not run", also tested_version, tested_commit, seconds and summary.
read_result() { # name
  IFS=$'\t' read -r _ tested_version tested_commit _ _ seconds result summary < <(grep -s "^$1"$'\t' "$results") || tested_version=''
  [ "$tested_version" != "$version" ] || return 0
  [[ -n $tested_version && $result = passed && -v parsers[$1] ]] && is_unchanged "${parsers[$1]}" "$tested_commit" || result='not run'
}

has_passed() { # name
  local result tested_version tested_commit seconds summary
  read_result "$1"
  [ "$result" = passed ]
}

# Joins lines with commas, without repeating one.
join_lines() {
  awk 'NF && !seen[$0]++ { printf "%s%s", separator, $0; separator = ", " }'
}

print_counts() { # row, summaries
  local pattern unit
  while read -r pattern && read -r unit; do
    { grep -oE "${pattern//#/[0-9]+}" <<<"$2" || true; } | tr -cd '0-9\n' | awk '{ sum += $1 } END { if (NR) printf "%.0f\n", sum }' |
      sed -E ':more; s/([0-9])([0-9]{3})(,|$)/\1,\2\3/; t more' | awk -v unit="$unit" '{ print $0, unit }'
  done <<<"${row_counts[$1]}"
}

print_row() { # row
  local name result tested_version tested_commit seconds summary
  local steps=0 passed=0 total_seconds=0 failed='' commits='' passed_summaries='' amount='' outcome
  for name in ${row_steps[$1]}; do
    read_result "$name"
    steps=$((steps + 1))
    [ "$result" != 'not run' ] || continue
    [ "$tested_version" = "$version" ] || tested_commit+=" ($tested_version, same parser)"
    commits+=$tested_commit$'\n'
    if [ "$result" = passed ]; then
      passed=$((passed + 1)) total_seconds=$((total_seconds + seconds)) passed_summaries+=$summary$'\n'
    else
      failed+="\`$name\`"$'\n'
    fi
  done
  ((passed == 0)) || amount=$({ print_counts "$1" "$passed_summaries"; echo "$(((total_seconds + 30) / 60)) min"; } | join_lines)
  if [ -n "$failed" ]; then
    outcome="**FAILED**: $(join_lines <<<"$failed")"
  elif ((passed == 0)); then
    outcome='not run'
  elif ((passed < steps)); then
    outcome="$passed of $steps steps run and passed"
  else
    outcome=passed
  fi
  echo "| ${rows[$1]} | $amount | $outcome | $(join_lines <<<"$commits") |"
}

print_page() {
  local row name result tested_version tested_commit seconds summary missing=''
  cat <<END
# Release check

The long tests of version $version and its release candidates. Each step runs once. After a fix, only the steps that it can affect are repeated, so the commits can differ.
[release-check.tsv](release-check.tsv) has the result of each step, and [Tests](tests.md#release-check) shows how to run them.

| What was tested | How much | Result | Commit |
| --- | --- | --- | --- |
END
  for row in "${!rows[@]}"; do
    print_row "$row"
  done
  printf '\n## What was not tested\n\n'
  for name in "${names[@]}"; do
    read_result "$name"
    [ "$result" != 'not run' ] || missing+="\`$name\`"$'\n'
  done
  [ -z "$missing" ] || printf 'These steps have not run on this version: %s.\n\n' "$(join_lines <<<"$missing")"
  sed -n "\\|^$marker|,\$p" "$page"
}

write_page() {
  grep -qF "$marker" "$page" || fail "$page lacks the line '$marker'. Restore it, so that the text below it is kept."
  print_page >"$page.new"
  mv "$page.new" "$page"
}

write_result() { # name, seconds, result, summary
  {
    printf 'step\tversion\tcommit\tjar\tdate\tseconds\tresult\tsummary\n'
    {
      [ ! -f "$results" ] || awk -F '\t' -v name="$1" 'NR > 1 && $1 != name' "$results"
      printf '%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$1" "$version" "$commit" "$jar_checksum" "$(date -u +%F)" "${@:2}"
    } | LC_ALL=C sort
  } >"$results.new"
  mv "$results.new" "$results"
  write_page
}

locked() { # command
  {
    flock 9
    "$@"
  } 9>"$work/locks/results"
}
