# shellcheck shell=bash
# Sourced by .ci/run --all and the linter. Apache's distribution has the jars of Connect and Streams. For a KAFKA_HOME without them, they
# come from KAFKAQUIZ_TEST_CLASSPATH.
if [ -z "${KAFKAQUIZ_TEST_CLASSPATH:-}" ] && [ -x ../shared/java/classpath ]; then
  KAFKAQUIZ_TEST_CLASSPATH=$(../shared/java/classpath connect):$(../shared/java/classpath streams)
  export KAFKAQUIZ_TEST_CLASSPATH
fi
