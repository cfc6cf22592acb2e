#!/bin/sh
# Starts KafkaQuiz for everybody on this network, and opens it in the browser. Options are those of "kafkaquiz start".
exec "$(dirname "$(readlink -f "$0")")/app/kafkaquiz" start --classroom "$@"
