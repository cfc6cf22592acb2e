#!/bin/sh
# Starts KafkaQuiz and opens it in the browser. Options are those of "kafkaquiz start".
app="$(dirname "$0")/app"
# You have allowed this file to run. Without this line, macOS would ask again for the program and for each of its libraries.
xattr -dr com.apple.quarantine "$app" 2>/dev/null
exec "$app/kafkaquiz" start "$@"
