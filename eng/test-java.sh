# shellcheck shell=bash
# Sourced by eng/test-queues.sh and eng/test-containers.sh. The tests start Kafka's brokers and tools hundreds of times, and each JVM spends most of
# its start loading the same classes.

# Most of these JVMs live for a second or two, and would compile methods that they never call again.
compile_late=-XX:CompileThresholdScaling=5

load_kafka_classes() { # empty folder, JVM option that records the classes
  local command=("${KAFKA_HOME:-}/bin/kafka-run-class.sh")
  # Kafka's scripts split KAFKA_OPTS at spaces.
  case "$2" in *[[:space:]]*) return 1 ;; esac
  [ -x "${command[0]}" ] || return 1
  command -v timeout >/dev/null 2>&1 && command=(timeout -s KILL 180 "${command[@]}")
  KAFKA_OPTS=$2 LOG_DIR=$1 "${command[@]}" eng/tests/LoadKafkaClasses.java "$1" >"$1/kafka-classes.log" 2>&1
}

# Records those classes in a class data sharing archive, and has Kafka's scripts use it. Without the archive, or with a class path that
# does not match it, a JVM starts as usual.
share_kafka_classes() { # folder for the archive
  local archive="$1/kafka.jsa"
  load_kafka_classes "$1" "-XX:ArchiveClassesAtExit=$archive" || return 0
  # Tests compare what the tools print, so the JVM must not warn about the archive.
  export KAFKA_OPTS="-XX:SharedArchiveFile=$archive -Xlog:cds=off -Xlog:cds+dynamic=off $compile_late ${KAFKA_OPTS:-}"
}

# The same for containers: the classes go into the default archive of the image's JVM. This replaces the image, so it is only for an
# engine that was started for the tests. If a step fails, the image stays as it is.
share_kafka_classes_in_image() { # image, folder for temporary files
  mkdir -p "$2/image" && load_kafka_classes "$2" "-XX:DumpLoadedClassList=$2/image/classes" || return 0
  cat >"$2/image/Dockerfile" <<END
FROM $1
COPY classes /tmp/classes
RUN java -Xshare:dump -XX:SharedClassListFile=/tmp/classes -cp "/opt/kafka/libs/*"
ENV KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1" KAFKA_OPTS=$compile_late
END
  # BuildKit would need an image of its own.
  DOCKER_BUILDKIT=0 docker build --tag "$1" "$2/image"
}
