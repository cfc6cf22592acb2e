#!/bin/sh
# Starts KafkaQuiz for everybody on this network.
exec /bin/sh "$(dirname "$0")/Start.command" --classroom "$@"
