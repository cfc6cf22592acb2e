# shellcheck shell=bash
# Sourced by ./test, .ci/run and eng/lint.sh: reads the table of test groups, whose header describes its format.

group_table=eng/tests/groups.txt

group_names() { awk '$1 == "group" { print $2 }' "$group_table"; }

is_group() { group_names | grep -xF -- "$1" >/dev/null; }

# The words of a group's lines that begin with the keyword, one on a line.
group_values() { # group, keyword
  awk -v group="$1" -v keyword="$2" '
    $1 == "group" { current = $2 }
    current == group && $1 == keyword { for (i = 2; i <= NF; i++) print $i }' "$group_table"
}

part_numbers() { awk '$1 == "part" { print $2 }' "$group_table" | sort -nu; }

# Separated by commas.
groups_of_part() { # number
  awk -v part="$1" '$1 == "group" { group = $2 } $1 == "part" && $2 == part { print group }' "$group_table" | paste -s -d , -
}

groups_left_out() { # the groups that ran, separated by commas
  local others
  [ -n "$1" ] || return 0
  others=$(group_names | grep -vxF "$(tr , '\n' <<<"$1")" | paste -s -d ' ' -)
  [ -z "$others" ] || echo "the groups ${others// /, }. .ci/run --all runs them."
}

# A path that was moved would never select its group again.
unknown_watched_paths() {
  local group path
  for group in $(group_names); do
    while read -r path; do
      [ -n "$(git ls-files -- "${path#:!}")" ] || echo "$group: $path"
    done < <(group_values "$group" watches)
  done
}
