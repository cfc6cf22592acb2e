# shellcheck shell=bash
# Sourced by ./test. The tests start Kafka's brokers and tools hundreds of times, and each JVM spends most of its start loading the same classes.

# Records those classes in a class data sharing archive, and has Kafka's scripts use it. Without the archive, or with a class path that
# does not match it, a JVM starts as usual.
share_kafka_classes() { # folder for the archive
  local command=("${KAFKA_HOME:-}/bin/kafka-run-class.sh") archive="$1/kafka.jsa"
  # Kafka's scripts split KAFKA_OPTS at spaces.
  case "$archive" in *[[:space:]]*) return 0 ;; esac
  [ -x "${command[0]}" ] || return 0
  command -v timeout >/dev/null 2>&1 && command=(timeout -s KILL 180 "${command[@]}")

  KAFKA_OPTS="-XX:ArchiveClassesAtExit=$archive" LOG_DIR="$1" \
    "${command[@]}" eng/tests/LoadKafkaClasses.java "$1" >"$1/kafka-classes.log" 2>&1 || return 0
  # Tests compare what the tools print, so the JVM must not warn about the archive.
  # Most of these JVMs live for a second or two, and would compile methods that they never call again.
  export KAFKA_OPTS="-XX:SharedArchiveFile=$archive -Xlog:cds=off -Xlog:cds+dynamic=off -XX:CompileThresholdScaling=5 ${KAFKA_OPTS:-}"
}
