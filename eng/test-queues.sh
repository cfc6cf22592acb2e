# shellcheck shell=bash
# Sourced by ./test: runs the test projects side by side. "dotnet test" starts all of them at once, and on a small machine the tests with
# real brokers and browsers then miss their timeouts.
. eng/test-java.sh
. eng/test-path.sh

# These projects start real brokers and browsers, which use CPU time even while they wait. Only one runs for every two cores.
external_projects=(KafkaQuiz.{Differential,Labs,Console}.Tests KafkaQuiz.EndToEnd)
# All others use the CPU time that is left. These are the longest, and start first.
long_projects=(KafkaQuiz.{Web,Workbench,PracticeCluster}.Tests)

choose_projects() { # words of which a project's name must contain one…
  local folder name word
  projects=()
  for folder in tests/*; do
    name=${folder#tests/}
    [ -f "$folder/$name.csproj" ] && ! grep -q 'IsTestProject>false' "$folder/$name.csproj" || continue
    for word in "${@:-}"; do
      case "$name" in *"$word"*) projects+=("$name"); break ;; esac
    done
  done
  [ ${#projects[@]} -gt 0 ] || fail "그런 테스트 프로젝트가 없습니다. (no such test project)"
}

is_chosen() { case " ${projects[*]} " in *" $1 "*) return 0 ;; esac; return 1; }

# A job is a line of arguments for env.
print_jobs() { # output folder, projects…
  local name
  for name in "${@:2}"; do
    if is_chosen "$name"; then echo eng/test-project.sh "$1/first" "$name"; fi
  done
}

print_other_jobs() { # output folder
  local name
  print_jobs "$1" "${long_projects[@]}"
  if [ -s "$1/postgresql/options" ] && is_chosen KafkaQuiz.Web.Tests; then
    echo KAFKAQUIZ_TEST_DATABASE=postgresql eng/test-project.sh "$1/postgresql" KafkaQuiz.Web.Tests
  fi
  for name in "${projects[@]}"; do
    case " ${external_projects[*]} ${long_projects[*]} " in *" $name "*) ;; *) print_jobs "$1" "$name" ;; esac
  done
}

run_queue() { # jobs, how many at a time, niceness
  [ -z "$1" ] || nice -n "$3" xargs -P "$2" -L 1 env <<<"$1"
}

run_projects() { # output folder
  local jobs=${KAFKAQUIZ_TEST_JOBS:-$(getconf _NPROCESSORS_ONLN)} external others
  external=$(print_jobs "$1" "${external_projects[@]}")
  others=$(print_other_jobs "$1")
  if [ "$jobs" = 1 ]; then
    run_queue "$others" 1 0
    run_queue "$external" 1 0
  else
    # A pipeline keeps both queues in the foreground: programs in the background ignore Ctrl+C.
    { run_queue "$external" $((jobs / 2)) 0 >&3 3>&- | run_queue "$others" "$jobs" 5 3>&-; } 3>&1
  fi
}
