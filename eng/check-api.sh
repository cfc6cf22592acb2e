#!/usr/bin/env bash
# Compares the public types and members of every project under src with those of the last release, using Microsoft's ApiCompat.
# It reads the Release build that is there and builds nothing.
#   eng/check-api.sh            fails where something was removed, renamed or changed; additions are fine
#   eng/check-api.sh --record   for a release: checks, then replaces the baseline with the current build, eng/api/COMMIT.tar.gz
# A baseline holds the release's reference assemblies (signatures without code), so the check needs neither git history nor a second build.
# One baseline is enough: it has passed this check, so it contains the promises of all releases before it.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
. eng/build.sh
need_dotnet

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/current"
cp src/*/obj/Release/net10.0/ref/*.dll "$work/current" || fail "Build first: dotnet build KafkaQuiz.sln -c Release"

baselines=(eng/api/*.tar.gz)
[ ${#baselines[@]} = 1 ] || fail "eng/api must hold exactly one baseline, that of the last release."
baseline=${baselines[0]}
mkdir "$work/released"
tar -xzf "$baseline" -C "$work/released"

dotnet tool restore >"$work/restore.log" 2>&1 || fail "$(cat "$work/restore.log")"
# Parameter names count: callers use them as named arguments, and those of a positional record are its properties.
dotnet apicompat --left "$work/released" --right "$work/current" --enable-rule-cannot-change-parameter-name ||
  fail "The public API is not compatible with the release $(basename "$baseline" .tar.gz). Keep the old member, and add the new one beside it."

if [ "${1:-}" = --record ]; then
  recorded=eng/api/$(git rev-parse --short=8 HEAD).tar.gz
  tar -czf "$work/recorded.tar.gz" -C "$work/current" .
  rm "$baseline"
  mv "$work/recorded.tar.gz" "$recorded"
  echo "Recorded $recorded."
fi
