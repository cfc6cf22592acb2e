#!/usr/bin/env bash
# Compares the public types and members of every project under src with those of each release, using Microsoft's ApiCompat.
# It reads the Release build that is there and builds nothing.
#   eng/check-api.sh            fails where something was removed, renamed or changed; additions are fine
#   eng/check-api.sh --record   for a release: adds the current build as a baseline, eng/api/COMMIT.tar.gz
# A baseline holds the release's reference assemblies (signatures without code), so the check needs neither git history nor a second build.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
. eng/build.sh
need_dotnet

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/current"
cp src/*/obj/Release/net10.0/ref/*.dll "$work/current" || fail "Build first: dotnet build KafkaQuiz.sln -c Release"

if [ "${1:-}" = --record ]; then
  baseline=eng/api/$(git rev-parse --short=8 HEAD).tar.gz
  tar -czf "$baseline" -C "$work/current" .
  echo "Recorded $baseline."
  exit
fi

dotnet tool restore >"$work/restore.log" 2>&1 || fail "$(cat "$work/restore.log")"
for baseline in eng/api/*.tar.gz; do
  release=$(basename "$baseline" .tar.gz)
  mkdir "$work/$release"
  tar -xzf "$baseline" -C "$work/$release"
  # Parameter names count: callers use them as named arguments, and those of a positional record are its properties.
  dotnet apicompat --left "$work/$release" --right "$work/current" --enable-rule-cannot-change-parameter-name ||
    fail "The public API is not compatible with the release $release. Keep the old member, and add the new one beside it."
done
