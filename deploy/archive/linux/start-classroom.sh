#!/bin/sh
# Starts KafkaQuiz for everybody on this network.
exec "$(dirname "$(readlink -f "$0")")/start.sh" --classroom "$@"
