# shellcheck shell=bash
# Sourced by ./run, ./test, ./kafkaquiz and eng/lint.sh: builds what is stale, says what it does.
# usage: build_if_stale NAME PROJECT-OR-SOLUTION [analyzers]      (Release; the stamp of NAME lies under artifacts/)
# Without "analyzers" it is a quick build, which also leaves out the request delegate generator (src/KafkaQuiz.Web/Generators.targets).
# The server then compiles each endpoint at its first request, so what is released comes from pack or build_server_for_release.

fail() { printf '%s\n' "$@" >&2; exit 1; }

# The commit that is checked out; nothing if a file differs from it.
clean_commit() { [ -z "$(git status --porcelain 2>&1)" ] && git rev-parse HEAD; }

need_dotnet() {
  command -v dotnet >/dev/null 2>&1 || fail \
    ".NET SDK 11이 필요합니다. https://dotnet.microsoft.com/download 에서 설치한 뒤 다시 실행해 주세요." \
    "The .NET 11 SDK is needed: install it from https://dotnet.microsoft.com/download and run this again."
  export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_SKIP_FIRST_TIME_EXPERIENCE=1 DOTNET_CLI_UI_LANGUAGE=en
}

restore() {
  local log=artifacts/restore.log
  dotnet restore "$1" -v q -nologo >"$log" 2>&1 && return 0
  # A registry may fail for a moment; what came already is not fetched again.
  sleep 5
  dotnet restore "$1" -v q -nologo >"$log" 2>&1 && return 0
  cat "$log" >&2
  fail "패키지를 복원하지 못했습니다. 위 오류를 확인해 주세요. (restore failed)"
}

# Runs a command of the SDK with runtime settings for a compiler that works for about a minute. Its own code is optimised without
# profiling, early, and only after 512 calls (the runtime reads hexadecimal). Pauses do no harm, so it collects without a background thread.
tuned_dotnet() {
  DOTNET_TieredPGO=0 DOTNET_TC_CallCountingDelayMs=5 DOTNET_TC_CallCountThreshold=200 DOTNET_gcConcurrent=0 dotnet "$@"
}

# Prints each project when it is built, and any errors.
compile() { # project or solution, properties…
  local line began=$SECONDS
  tuned_dotnet build "$@" -c Release --no-restore -v m -nologo -tl:off -clp:NoSummary |
    while read -r line; do
      case "$line" in
        *": error "*) printf '%s\n' "$line" ;;
        *" -> "*) printf '      %-32s %3d s\n' "${line%% *}" $((SECONDS - began)) ;;
      esac
    done
  return "${PIPESTATUS[0]}"
}

# Adds up the reports of ./test in the given folders.
test_report() { dotnet eng/test-report/bin/Release/net11.0/KafkaQuiz.TestReport.dll "$@"; }

lacks_browser_libraries() { # project or solution
  case "$1" in *.Cli*) return 1 ;; esac
  [ -f src/KafkaQuiz.Web/Browser/build.mjs ] && [ ! -f src/KafkaQuiz.Web/wwwroot/lib/licenses.txt ] && command -v npm >/dev/null 2>&1
}

build_if_stale() {
  local stamp="artifacts/$1.built" what="$2" bundler="" bundled=0
  local properties=(-p:RunAnalyzers=false -p:EnableRequestDelegateGenerator=false)
  [ "${3:-}" = analyzers ] && properties=(-p:RunAnalyzers=true)
  mkdir -p artifacts
  # A site that was built without the browser's libraries tries again: Node.js may be installed, or its registry reachable, by now.
  if lacks_browser_libraries "$what"; then rm -f "$stamp"; fi
  # The server embeds files of the starters and the Compose files. The rest of labs and questions is read when it runs.
  if [ -f "$stamp" ] && [ -z "$(find src tests eng labs/starters labs/*/compose.yaml Directory.*.props global.json \
      .editorconfig KafkaQuiz.sln \( -name bin -o -name obj -o -path '*/wwwroot/lib' \) -prune \
      -o -newer "$stamp" -type f -print -quit)" ]; then
    return 0
  fi
  need_dotnet
  local started; started=$(mktemp artifacts/.stamp.XXXXXX)
  echo "[1/2] 패키지를 복원하는 중입니다… (restoring packages)" >&2
  # The build would bundle the browser's libraries before it compiles anything. That can be done while packages are restored.
  if lacks_browser_libraries "$what"; then
    node src/KafkaQuiz.Web/Browser/build.mjs </dev/null >/dev/null 2>&1 &
    bundler=$!
  fi
  restore "$what"
  [ -z "$bundler" ] || wait "$bundler" || bundled=$?
  # npm cannot install them, which can take minutes to find out. After any other failure, the build tries again and reports why.
  [ "$bundled" != 3 ] || properties+=(-p:BundleBrowserLibraries=false)
  echo "[2/2] 빌드하는 중입니다… (building $what)" >&2
  compile "$what" "${properties[@]}" >&2 || { rm -f "$started"; fail "빌드에 실패했습니다. (build failed)"; }
  mv -f "$started" "$stamp"
}

build_with_analyzers() {
  (build_if_stale analyzed KafkaQuiz.sln analyzers) || return
  # It is the same output that ./test needs.
  touch -r artifacts/analyzed.built artifacts/all.built
}

# Prints true or false. With another setting than the last build's, every library would be compiled again.
last_build_ran_analyzers() {
  # build_with_analyzers gives both stamps the same time.
  if [ artifacts/all.built -nt artifacts/analyzed.built ]; then echo false; else echo true; fi
}

# After a quick build, this compiles the server again with the request delegate generator. The libraries stay as they are.
build_server_for_release() {
  compile src/KafkaQuiz.Web/KafkaQuiz.Web.csproj -p:RunAnalyzers="$(last_build_ran_analyzers)" >&2 ||
    fail "빌드에 실패했습니다. (build failed)"
}

# Packs the libraries of the last build. `dotnet pack` builds the server as build_server_for_release does.
pack() { # folder for the package
  rm -f "$1"/KafkaQuiz.*.nupkg
  tuned_dotnet pack src/KafkaQuiz.Cli -c Release -o "$1" -p:RunAnalyzers="$(last_build_ran_analyzers)" -v q -nologo -tl:off
}
