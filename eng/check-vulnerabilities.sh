#!/usr/bin/env bash
# Fails if a NuGet or npm dependency has a known vulnerability of high or critical severity. Run it after a restore.
# A mirror may not serve advisories; the script then says what it could not check, and passes.
# A restore only warns (Directory.Build.props), so that a new advisory never stops a user from building a release.
set -uo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." || exit 1
. eng/lint-tools.sh

find_files() { find src tests eng \( -name bin -o -name node_modules -o -path '*/obj/browser' \) -prune -o -name "$1" -print; }

# The messages that the last restore logged with these codes. NuGet audits every restore, including transitive packages.
restore_messages() { # regular expression for the code
  find_files project.assets.json | xargs awk -v code="\"code\": \"$1\"" '
    $0 ~ code { wanted = 1 }
    wanted && sub(/^ *"message": "/, "") { sub(/",?$/, ""); print; wanted = 0 }' | sort -u
}

check_nuget() {
  local vulnerable
  [ -n "$(find_files project.assets.json)" ] || { echo "Restore first: dotnet restore KafkaQuiz.sln"; return 1; }
  restore_messages 'NU190[05]' | sed 's/^/The advisories of NuGet cannot be read: /'
  vulnerable=$(restore_messages 'NU190[34]')
  [ -z "$vulnerable" ] || { echo "$vulnerable"; return 1; }
}

check_npm() {
  local lock report status=0
  command -v npm >/dev/null 2>&1 || { not_checked "The npm packages" "npm is not installed"; return; }
  for lock in $(find_files package-lock.json); do
    report=$(npm audit --prefix "$(dirname "$lock")" --package-lock-only --audit-level=high --fetch-timeout=60000 2>&1) && continue
    case "$report" in
      *"audit endpoint returned an error"*) echo "The advisories of npm cannot be read, so $lock is not checked." ;;
      *) printf '%s:\n%s\n' "$lock" "$report"; status=1 ;;
    esac
  done
  return "$status"
}

check_nuget
nuget=$?
check_npm && [ "$nuget" = 0 ]
