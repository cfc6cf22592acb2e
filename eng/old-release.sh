#!/usr/bin/env bash
# Prints the folder of a built checkout of an earlier release, for the upgrade tests.
#   eng/old-release.sh COMMIT
# Each commit is built only once, in ~/.cache/kafkaquiz/releases (or under XDG_CACHE_HOME). Delete its folder to have it built again.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
. eng/build.sh

[ $# = 1 ] || fail "Usage: eng/old-release.sh COMMIT"
commit=$(git rev-parse --verify --quiet "$1^{commit}") || fail "This checkout has no commit $1. If it is shallow, run: git fetch --unshallow"
checkout=${XDG_CACHE_HOME:-$HOME/.cache}/kafkaquiz/releases/$commit
mkdir -p "${checkout%/*}"

# Two test runs may ask for the same release. macOS has no flock.
exec 9>"$checkout.lock"
if command -v flock >/dev/null 2>&1; then flock 9; fi

if [ ! -d "$checkout" ]; then
  rm -rf "$checkout.partial"
  git clone --quiet --no-checkout . "$checkout.partial"
  git -C "$checkout.partial" checkout --quiet --detach "$commit"
  mv "$checkout.partial" "$checkout"
fi

# A release's own scripts build what is missing, so an interrupted build goes on. A compiler that stays behind must not keep the lock.
export RunAnalyzers=false MSBUILDDISABLENODEREUSE=1
"$checkout/kafkaquiz" --help >/dev/null 9>&-
"$checkout/run" --help >/dev/null 9>&-
echo "$checkout"
