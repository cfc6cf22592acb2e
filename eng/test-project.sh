#!/usr/bin/env bash
# Runs one built test project for ./test and watches it, so that a test which never ends or eats all memory costs its project and not the whole run.
#   eng/test-project.sh NAME FOLDER [options of xunit's runner]
# FOLDER takes NAME.log and NAME.xml; NAME.ended says why it was ended, and NAME.crashed is there where it could not report.
# If FOLDER has a file "options", its lines are further options.
# KAFKAQUIZ_TEST_MINUTES (25): how long one test may run. KAFKAQUIZ_TEST_MEMORY (10240): megabytes that the process may have.
# KAFKAQUIZ_TEST_UNTIL: when everything has to be over, in seconds since 1970.
# It prints each failure within seconds, and its progress every minute.
set -uo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." || exit 1
. eng/test-results.sh
name="$1" folder="$2" at="$2/$1" began=$SECONDS minutes=${KAFKAQUIZ_TEST_MINUTES:-25}
shift 2
options=("$@")
if [ -f "$folder/options" ]; then while read -r option; do options+=("$option"); done <"$folder/options"; fi
label=$name${KAFKAQUIZ_TEST_DATABASE:+ on $KAFKAQUIZ_TEST_DATABASE}

is_alive() { kill -0 "$1" 2>/dev/null; }
is_run_over() { [ -n "${KAFKAQUIZ_TEST_UNTIL:-}" ] && [ "$(date +%s)" -gt "$KAFKAQUIZ_TEST_UNTIL" ]; }

# Says why the runner has to stop; nothing while all is well.
find_exceeded_limit() { # process
  local memory
  memory=$(ps -o rss= -p "$1" | awk '{ print int($1 / 1024) }')
  if [ "${memory:-0}" -gt "${KAFKAQUIZ_TEST_MEMORY:-10240}" ]; then echo "it had taken $memory MB of memory"
  elif is_run_over; then echo "the time for the whole run was over"
  elif [ "$(longest_minutes "$at.log")" -ge "$minutes" ]; then echo "a test had run for more than $minutes minutes"
  # The runner's report of long tests does not cover fixtures.
  elif [ -n "$(find "$at.log" -mmin +15)" ]; then echo "nothing had happened for 15 minutes"
  fi
}

# A process and all that it started.
tree() {
  local child
  echo "$1"
  for child in $(pgrep -P "$1"); do tree "$child"; done
}

# Prints the failures that the log has gained since the last call.
print_new_failures() {
  local shown lines
  shown=$(cat "$at.shown" 2>/dev/null)
  failures "$at.log" >"$at.failures"
  lines=$(grep -ac '' "$at.failures")
  tail -n +$((${shown:-0} + 1)) "$at.failures"
  echo "$lines" >"$at.shown"
}

print_progress() {
  printf '...  %-36s %4d s, %4d tests done, %d failed\n' \
    "$label" $((SECONDS - began)) "$(grep -acF '[FINISHED]' "$at.log")" "$(grep -acF '[FAIL]' "$at.log")"
}

watch() {
  local process why left reported=$SECONDS
  # It ends with this script, also where that was killed.
  while sleep "${KAFKAQUIZ_TEST_LOOK:-10}" >/dev/null && is_alive $$; do
    process=$(cat "$at.pid" 2>/dev/null) || continue
    is_alive "$process" || continue
    print_new_failures
    if [ $((SECONDS - reported)) -ge 60 ]; then
      print_progress
      reported=$SECONDS
    fi
    why=$(find_exceeded_limit "$process")
    [ -n "$why" ] || continue
    { echo "$why"; running "$at.log"; } >"$at.ended"
    # As Ctrl+C does: the runner ends its tests, which end what they started, and reports. What is still there after a minute is killed.
    kill -INT "$process"
    for ((left = ${KAFKAQUIZ_TEST_GRACE:-60}; left > 0; left--)); do is_alive "$process" || return; sleep 1; done
    # shellcheck disable=SC2046 # a list of process ids
    kill -9 $(tree "$process") 2>/dev/null
    return
  done
}

rm -f "$at".{pid,xml,ended,crashed,shown,starts}
: >"$at.log"
if is_run_over; then
  echo "ENDED $name: the time for the whole run was over before it began"
  echo "the time for the whole run was over" >"$at.ended"
  : >"$at.crashed"
  exit
fi
watch 2>/dev/null &
watcher=$!
# Or bash 3.2 reports the end of the job.
disown
# Not in the background: there a shell has programs ignore Ctrl+C, and some tests send it. Where this script itself is there, env takes that back.
listen=""; env --default-signal=INT true 2>/dev/null && listen=--default-signal=INT
mark="STARTED_BY_TESTS=$$"
# Most processes of the tests live for seconds, and would spend a third of their time optimising methods after 30 calls. The value is hexadecimal.
export DOTNET_TC_CallCountThreshold=${DOTNET_TC_CallCountThreshold:-800}
# Their hosts make a large heap, which by default is collected every 20 MB. This is 128 MiB; .NET reads it only from the environment.
[ "$name" = KafkaQuiz.Web.Tests ] && export DOTNET_GCgen0size=8000000
KAFKAQUIZ_TEST_STARTS=$(cd "$(dirname "$at")" && pwd)/$name.starts
export KAFKAQUIZ_TEST_STARTS
# shellcheck disable=SC2016 # the inner shell expands it
bash -c 'echo $$ >"$1"; shift; exec env "$@"' _ "$at.pid" ${listen:+"$listen"} "$mark" \
  dotnet "tests/$name/bin/Release/net10.0/$name.dll" ${options[@]+"${options[@]}"} -xml "$at.xml" -longRunning 60 \
  -noLogo -noColor -reporter verbose >>"$at.log" 2>&1
code=$?
kill "$watcher" 2>/dev/null
# Servers of a runner that was killed would go on, beside the tests that come after it. All that it started has its environment, which Linux shows.
left=$(grep -zlxF "$mark" /proc/[0-9]*/environ 2>/dev/null | tr -dc '0-9\n')
# shellcheck disable=SC2086 # a list of process ids
[ -n "$left" ] && kill -9 $left 2>/dev/null

print_new_failures
if [ -s "$at.ended" ]; then
  echo "ENDED $name: $(head -1 "$at.ended"). These tests ran:"
  tail -n +2 "$at.ended" | sed 's/^/    /'
  [ -s "$at.xml" ] || : >"$at.crashed"
elif [ ! -s "$at.xml" ]; then
  echo "FAIL $name: ended with code $code before it could report; its last lines:"
  tail -40 "$at.log" | sed 's/^/    /'
  : >"$at.crashed"
else
  # The second line of `times` is the user and system time of the runner. Far less of it than elapsed time means that tests wait.
  times >"$at.times"
  processor=$(awk -F '[ms ]' 'NR == 2 { print int(60 * ($1 + $4) + $2 + $5) }' "$at.times")
  ! grep -q '<test ' "$at.xml" || printf 'ran  %-36s %4d s, %4d s of CPU\n' "$label" $((SECONDS - began)) "$processor"
  [ "$code" = 0 ] && exit
  # A runner that fails without a failed test (an error in a fixture's clean-up) fails the run as well.
  grep -q 'result="Fail"' "$at.xml" || { echo "FAIL $name: exit code $code"; tail -40 "$at.log"; : >"$at.crashed"; }
fi
