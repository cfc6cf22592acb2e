# shellcheck shell=bash
# Sourced by ./test and .ci/run: the summary at the end of a run.
. eng/test-results.sh

# Writes all.tsv, with one line of "results" for each test of the run.
collect_results() { # output folder, whether an unexpected skip is a failure
  results "$1/first"/*.xml >"$1/first.tsv"
  results "$1/again"/*.xml >"$1/again.tsv"
  {
    merged "$1/first.tsv" "$1/again.tsv"
    results "$1/postgresql"/*.xml | awk -F '\t' -v OFS='\t' '{ $3 = $3 " [on PostgreSQL]"; print }'
  } | if [ -n "$2" ]; then unexpected_skips eng/tests/expected-skips.txt; else cat; fi >"$1/all.tsv"
}

# An error in a fixture's clean-up, and a project that crashed or had to be stopped, count as one failed test each.
count_broken() { # output folders…
  local folder errors=0 projects
  for folder in "$@"; do errors=$((errors + $(fixture_errors "$folder"/*/*.xml))); done
  projects=$(find "$@" -name '*.crashed' -o -name '*.ended' | sed 's/\.[a-z]*$//' | sort -u | wc -l)
  echo $((errors + projects))
}

# Measurements and trials use the test runner, but they are benchmarks: one that nobody asked for is no gap in the tests.
reported_results() { # output folders…
  local folder
  for folder in "$@"; do awk -F '\t' '!($1 == "Skip" && $4 ~ /set KAFKAQUIZ_(MEASURE|TRIAL_SEEDS)=/)' "$folder/all.tsv"; done
}

# A test with several categories counts under the first of External, PostgreSql and Slow.
print_categories() { # <RESULTS
  awk -F '\t' '
    $3 ~ / \[on PostgreSQL\]$/ { repeated++; next }
    $5 ~ /;Category=External;/ { external++; next }
    $5 ~ /;Category=PostgreSql;/ { postgresql++; next }
    $5 ~ /;Category=Slow;/ { slow++; next }
    NF { quick++ }
    END {
      printf "By category: %d quick, %d Slow, %d PostgreSql, %d External, and %d repeated on PostgreSQL.\n",
        quick, slow, postgresql, external, repeated
    }'
}

print_list() { # heading, result <RESULTS
  local lines
  lines=$(awk -F '\t' -v result="$2" '$1 == result { print "  " $3 ($4 == "" ? "" : ": " $4) }' | sort)
  [ -z "$lines" ] || printf '\n%s\n%s\n' "$1" "$lines"
}

# Fails if a test failed or none passed.
report() { # what was left out, output folders…
  local left_out=$1 reported starts passed failed skipped
  shift
  reported=$(reported_results "$@")
  starts=$(find "$@" -name '*.starts' -exec cat {} +)

  printf '\nStarted %s web hosts inside test processes and %s servers as processes.\n' \
    "$(grep -cx hosts <<<"$starts")" "$(grep -cx servers <<<"$starts")"
  print_categories <<<"$reported"
  [ -z "$left_out" ] || echo "Left out: $left_out"
  print_list "Skipped:" Skip <<<"$reported"
  print_list "Passed at the second try (see their trait SecondTry):" Alone <<<"$reported"
  awk -F '\t' '$1 == "Pass" && $4 != ""' <<<"$reported" | print_list "Passed with a warning:" Pass
  print_list "Skipped, which counts as a failure because eng/tests/expected-skips.txt does not allow this reason or this many:" \
    Unexpected <<<"$reported"
  print_list "Failed:" Fail <<<"$reported"

  passed=$(grep -acE '^(Pass|Alone)' <<<"$reported")
  failed=$(($(grep -acE '^(Fail|Unexpected)' <<<"$reported") + $(count_broken "$@")))
  skipped=$(grep -ac '^Skip' <<<"$reported")
  printf '\n%s passed, %s failed, %s skipped\n' "$passed" "$failed" "$skipped"
  [ "$failed" = 0 ] && [ "$passed" -gt 0 ]
}
