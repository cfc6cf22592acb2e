#!/usr/bin/env bash
# Measures the line and branch coverage of one test project's quick tests.
#   eng/coverage.sh Assessment      writes a Cobertura file below artifacts/coverage/Assessment
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
. eng/build.sh
name=${1:-} project=KafkaQuiz.${1:-}.Tests
[ -d "tests/$project" ] || fail "usage: eng/coverage.sh NAME, for the project tests/KafkaQuiz.NAME.Tests"
need_dotnet
build_if_stale all KafkaQuiz.sln

out=artifacts/coverage/$name
rm -rf "$out"
dotnet test "tests/$project" -c Release --no-build --results-directory "$out" \
  --filter "Category!=External&Category!=PostgreSql&Category!=Slow" \
  --collect "XPlat Code Coverage;Include=[KafkaQuiz.$name]*;ExcludeByFile=**/obj/**;SingleHit=true"
grep -oE '(lines|branches)-(covered|valid)="[0-9]+"' "$out"/*/coverage.cobertura.xml
