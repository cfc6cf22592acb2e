# shellcheck shell=bash
# Sourced by .ci/run --all. On a machine without a container engine, it starts one for the labs' replays (Testcontainers) and the tests of
# Docker commands and Compose files, and stops it on exit. KAFKAQUIZ_TEST_CONTAINERS names a folder with two programs: `engine start|stop`,
# whose start prints the variables to export, and `kafka-image`, which builds apache/kafka. If the engine cannot run containers, the
# replays use KAFKA_HOME and the other tests are skipped.
. eng/test-java.sh

start_test_engine() { # folder
  local programs=$1 variables compose
  export CONTAINER_ENGINE_DIR
  CONTAINER_ENGINE_DIR=$(mktemp -d)
  # shellcheck disable=SC2064 # the paths are known now
  trap "'$programs/engine' stop; rm -rf '$CONTAINER_ENGINE_DIR' 2>/dev/null" EXIT
  variables=$("$programs/engine" start) || return
  (eval "$variables" && "$programs/kafka-image" && docker run --rm apache/kafka:4.3.1 true) || return
  eval "$variables"
  share_kafka_classes_in_image docker.io/apache/kafka:4.3.1 "$CONTAINER_ENGINE_DIR/classes"

  docker compose version && return
  # Debian has only the old docker-compose, which is no plugin.
  compose=${test_programs:?}/docker-compose
  [ -d "$compose" ] || micromamba create -y -p "$compose" -c conda-forge docker-compose || return
  export DOCKER_CONFIG=$CONTAINER_ENGINE_DIR/client
  mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -s "$compose/bin/docker-compose" "$DOCKER_CONFIG/cli-plugins/docker-compose"
}

if [ "${KAFKAQUIZ_TEST_CONTAINERS:-none}" != none ] && [ "$(id -u)" = 0 ] && ! docker info >/dev/null 2>&1; then
  echo "Starting a container engine for the tests"
  start_test_engine "$KAFKAQUIZ_TEST_CONTAINERS" >/tmp/kafkaquiz-engine.log 2>&1 ||
    echo "Could not start a container engine with Compose; the tests that need it will be skipped."
fi
