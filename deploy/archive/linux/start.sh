#!/bin/sh
# Starts KafkaQuiz and opens it in the browser. Options are those of "kafkaquiz start".
program="$(dirname "$(readlink -f "$0")")/app/kafkaquiz"

# Some file managers run a script without a terminal, which would leave no way to read its messages or to stop it.
case "${TERM:-dumb} $*" in
  "dumb " | "linux " | "dumb --classroom" | "linux --classroom")
    if [ ! -t 1 ] && [ -n "${XDG_CURRENT_DESKTOP:-}" ]; then
      for terminal in "x-terminal-emulator -e" "konsole -e" "gnome-terminal --" "xfce4-terminal -x" "xterm -e"; do
        command -v "${terminal% *}" > /dev/null || continue
        # shellcheck disable=SC2016 # The inner shell expands it. After an error, the window stays until Enter is pressed.
        exec "${terminal% *}" "${terminal#* }" /bin/sh -c '"$@" || read -r _' sh "$program" start "$@"
      done
    fi
    ;;
esac

exec "$program" start "$@"
