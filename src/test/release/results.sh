# Reads and writes the results table, which is the only record of the steps that have run.
# shellcheck disable=SC2154 # Shares its variables with bin/release-check.

page=$root/docs/release-check.md

table_row() { # cells
  printf '| %s ' "$@"
  echo '|'
}

# Sets cells to a step's row. A result that does not apply to the given product code or to the step's command says so.
read_row() { # name, product code
  local line command="\`${commands[$1]}\`"
  line=$(grep -s -m1 "^| $1 |" "$page" || true)
  mapfile -t cells < <(sed -E 's/^\| //; s/ *\|\r?$//; s/ *\| */\n/g' <<<"$line")
  if [ -z "${cells[7]:-}" ]; then
    cells=("$1" "$command" 'not run' '' '' '' '' '' '' '')
    return
  fi
  cells[2]=${cells[2]%%, *}
  if [ "${cells[7]}" != "$2" ]; then
    cells[2]+=', on other product code'
  elif [ "${cells[1]}" != "$command" ]; then
    cells[2]+=', with another command'
  fi
}

result_of() { # name, product code
  local cells
  read_row "$@"
  echo "${cells[2]}"
}

print_page() { # the cells of a new result, if any
  local name cells current
  current=$(product_of HEAD)
  cat <<END
# Release check

[\`bin/release-check\`](inside/tests.md#release-check) writes this page. *Code* is a checksum of the product's sources, which was $current when the page was written.
*Jar* is the start of the jar's SHA-256. *Load* is the machine's load average before the step, and its mean during the step. \`\$CP\` is the test class path.

END
  table_row Step Command Result Summary Duration 'Start (UTC)' Commit Code Jar Load
  table_row --- --- --- --- --- --- --- --- --- ---
  for name in "${names[@]}"; do
    read_row "$name" "$current"
    if [ "$name" = "${1:-}" ]; then
      cells=("$@")
      [ "$product" = "$current" ] || cells[2]+=', on other product code'
    fi
    table_row "${cells[@]}"
  done
  # Keeps the results of steps that were added after this invocation started.
  [ $# = 0 ] || grep -s '^| [a-z]' "$page" | grep -vFf <(printf '| %s |\n' "${names[@]}") || true
}

write_results() { # the cells of a new result, if any
  {
    flock 9
    print_page "$@" >"$page.new"
    mv "$page.new" "$page"
  } 9>"$work/locks/results"
}
