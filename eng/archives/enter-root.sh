#!/usr/bin/env bash
# Runs a program in one of the roots of roots.sh, as an ordinary user. Killing this process kills all that the program started.
#   eng/archives/enter-root.sh ROOT HOME-FOLDER PROGRAM [ARGUMENT…]
set -euo pipefail
[ $$ = 1 ] || exec unshare --mount --pid --fork --kill-child "$0" "$@"
root=$1 home=$2
shift 2

chown -R 61000:61000 "$home"
mount --bind "$home" "$root/home/teacher"
mount --rbind /dev "$root/dev"
mount --bind -o ro /sys "$root/sys"
mount -t proc proc "$root/proc"
mount -t tmpfs tmpfs "$root/tmp"

environment=(HOME=/home/teacher USER=teacher PATH=/usr/bin:/usr/lib/wine LANG=C.UTF-8)
case "${root##*/}" in
  win-x64)
    # Without a display, Wine's desktop and debugger can start each other without end.
    overrides="explorer.exe=d;winedbg.exe=d;mshtml=d"
    # Wine has a Visual C++ runtime of its own, but a new Windows has none.
    overrides+=";vcruntime140,vcruntime140_1,msvcp140=n"
    environment+=(WINEDLLOVERRIDES="$overrides" WINEDEBUG=-all DOTNET_SYSTEM_GLOBALIZATION_APPLOCALICU=72)
    ;;
  linux-arm64)
    # QEMU tracks every page that the runtime reserves or remaps, which by default takes many minutes.
    environment+=(DOTNET_EnableWriteXorExecute=0 DOTNET_gcServer=0 DOTNET_GCHeapHardLimit=40000000)
    ;;
esac
ulimit -u 400
# Not with exec: a process that changes its user is no longer killed with its parent.
env -i "${environment[@]}" unshare --root="$root" --wd=/home/teacher --setuid=61000 --setgid=61000 "$@"
exit
