#!/usr/bin/env bash
# Every check but the tests: analyzers, formatting, vulnerabilities, and the linters of the other languages.
# All checks run although one fails. Exit code 1: a check failed. Exit code 2: the solution does not build.
set -uo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." || exit 1
. eng/build.sh
. eng/lint-tools.sh
need_dotnet

failures=""
check() { # name, command…
  local name=$1 began=$SECONDS
  shift
  if "$@"; then
    printf 'ok   %-36s %4d s\n' "$name" $((SECONDS - began))
  else
    printf 'FAIL %s\n' "$name"
    failures="$failures $name"
  fi
}

with_program() { # program, arguments…
  command -v "$1" >/dev/null 2>&1 && { "$@"; return; }
  not_checked "The files for $1" "it is not installed"
}

# The build has enforced the style rules (EnforceCodeStyleInBuild). White space needs only the syntax, and --folder saves the minutes
# that loading and compiling the solution a second time would take.
check_format() {
  local command=(dotnet format whitespace . --folder --verify-no-changes --exclude '**/bin/' '**/obj/' artifacts/)
  # Should it hang, the tests of a CI run still get their time. macOS has no timeout.
  command -v timeout >/dev/null 2>&1 && command=(timeout 900 "${command[@]}")
  "${command[@]}" >artifacts/format.log 2>&1 && return
  grep -v '^$' artifacts/format.log | head -40
  echo "To fix: dotnet format whitespace KafkaQuiz.sln"
  return 1
}

# The order that dotnet format gives, which it can check only after loading the solution: System first, then alphabetical.
check_using_order() {
  # shellcheck disable=SC2016 # awk expands it
  find src tests eng \( -name bin -o -name obj -o -name Migrations \) -prune -o -name '*.cs' -print0 | LC_ALL=C xargs -0 awk '
    FNR == 1 || !/^using [A-Za-z0-9_.]+;/ { previous = "" }
    /^using [A-Za-z0-9_.]+;/ {
      key = ($2 ~ /^System[.;]/ ? "0" : "1") tolower($2)
      gsub(/[.;]/, " ", key)
      if (key < previous) { print FILENAME "(" FNR "): usings are out of order"; failed = 1 }
      previous = key
    }
    END { exit failed }' && return
  echo "To fix: dotnet format style KafkaQuiz.sln --diagnostics IMPORTS"
  return 1
}

check analyzers build_with_analyzers
[ -z "$failures" ] || exit 2
check format check_format
check using-order check_using_order
check vulnerabilities eng/check-vulnerabilities.sh
check browser-scripts eng/check-scripts.sh
check css-python-starters eng/check-new-code.sh
check shell-scripts with_program shellcheck --external-sources --severity=warning run test kafkaquiz .ci/run eng/*.sh \
  eng/archives/*.sh deploy/archive/linux/*.sh deploy/archive/osx/*.command
check workflow with_program actionlint .github/workflows/*.yml

[ -z "$failures" ] || fail "These checks failed:$failures"
