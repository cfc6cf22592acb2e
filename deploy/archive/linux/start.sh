#!/bin/sh
# Starts KafkaQuiz and opens it in the browser. Options are those of "kafkaquiz start".
exec "$(dirname "$(readlink -f "$0")")/app/kafkaquiz" start "$@"
