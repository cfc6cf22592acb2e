#!/usr/bin/env bash
# Prints src/KafkaQuiz.Assessment/Commands/docker-commands.txt from the help of Docker and Compose. No engine has to run.
# Usage: eng/docker-options.sh > FILE. Set COMPOSE to the plugin's binary if `docker compose` is not installed.
# One line per command, separated by tabs: its names, its operands, its options (`-f|--file=` has two spellings and takes a value).
set -euo pipefail

run() {
  if [ "${1:-}" = compose ] && [ -n "${COMPOSE:-}" ]; then "$COMPOSE" "${@:2}"; else docker "$@"; fi
}

describe() {
  run "$@" --help | awk -v name="docker${*:+ $*}" '
    /^Usage:/ { operands = substr($0, index($0, name) + length(name)); sub(/ *\[OPTIONS\]/, "", operands); sub(/^ +/, "", operands) }
    /^Aliases:/ { getline; sub(/^ +/, ""); gsub(/, /, "|"); name = $0 }
    /^  (-[A-Za-z], |    )--[a-z]/ {
      sub(/^ +/, ""); sub(/  .*/, ""); sub(/, /, "|"); sub(/ .*/, "=")
      options = options " " $0
    }
    END { print name "\t" operands "\t" substr(options, 2) }' | sed 's/[[:space:]]*$//'
}

echo "# $(docker --version | cut -d, -f1), $(run compose version), by eng/docker-options.sh"
describe
for command in inspect login logout search version; do describe "$command"; done
for group in compose container image network system volume; do
  describe "$group"
  for command in $(run "$group" --help | awk '/^Commands:/ { found = 1 } found && /^  [a-z]/ { print $1 }'); do
    describe "$group" "$command"
  done
done
