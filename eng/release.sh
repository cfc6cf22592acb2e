#!/usr/bin/env bash
# Builds the package for this platform and tries it as a user would: installed outside the checkout, it takes a quiz and a lab, opens
# the data of the last release, and names the same version everywhere.
#   eng/release.sh [TAG]    With a tag such as v0.2.0, it first checks that this is the version in Directory.Build.props.
# It requires that .ci/run --all has passed on this commit. The package is left in artifacts/packages.
#
#   eng/release.sh --archives [PLATFORM…]
# builds the self-contained archives instead, by default for all five platforms, and leaves them in artifacts/archives with their
# checksums. eng/try-archives.sh tries them.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
. eng/build.sh
. eng/archives/build.sh
need_dotnet

version=$(dotnet msbuild src/KafkaQuiz.Cli -getProperty:Version)
if [ "${1:-}" = --archives ]; then
  shift
  for platform in "$@"; do
    case " ${archive_platforms[*]} " in *" $platform "*) ;; *) fail "$platform is not one of ${archive_platforms[*]}." ;; esac
  done
  build_if_stale all KafkaQuiz.sln
  build_archives "$version" "$PWD/artifacts/archives" "$@"
  echo "KafkaQuiz $version is in artifacts/archives."
  exit
fi

[ "${1:-v$version}" = "v$version" ] || fail "The tag is $1, but the version in Directory.Build.props is $version."
grep -qxF "Conformance passed on $(clean_commit)." artifacts/conformance/report.txt 2>/dev/null ||
  fail "Conformance has not passed on these files. Commit them, and run .ci/run --all."

build_if_stale all KafkaQuiz.sln
packages=$PWD/artifacts/packages
pack "$packages"

KAFKAQUIZ_TEST_INSTALLED=1 KAFKAQUIZ_TEST_PACKAGES=$packages \
  dotnet tests/KafkaQuiz.EndToEnd/bin/Release/net11.0/KafkaQuiz.EndToEnd.dll -class '*.InstalledTests' -method- '*.A_clone_*' \
  -failSkips -noLogo -noColor
echo "KafkaQuiz $version is in artifacts/packages."
