"""Runs the relay in the background. It stops when its run file is deleted, which needs no process id, network or valid command."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import marshal
import os
import shlex
import subprocess
import sys
import time
from pathlib import Path
from types import CodeType
from typing import NamedTuple

from messages import FatalError, show, text

# RelayScript.cs shows the same path on the lab's page.
RUN_FILE = Path(os.path.expanduser("~/.kafkaquiz-relay.run"))
LOG_FILE = RUN_FILE.with_suffix(".log")
CONNECTED_MARK = " connected"
STOP_POLL_SECONDS = 0.5

# The program holds the token, so it goes through a pipe, like the password, and never into a file or the list of processes.
RUN_FROM_INPUT = "import marshal, sys; program, HANDOVER = marshal.loads(sys.stdin.buffer.read()); exec(program)"


class Handover(NamedTuple):
    """What the background process cannot ask the learner for, and the id by which it recognises its run file."""

    run_id: str
    password: str
    container: str | None


def read_run_file() -> str:
    try:
        return RUN_FILE.read_text(errors="replace")
    except OSError:
        return ""


def start_in_background(password: str, container: str | None) -> int:
    """Shows the new process's output until it has connected or failed. Returns the exit code."""
    # The program came through a pipe, so there is no file to run again.
    program = inspect.stack(0)[-1].frame.f_code
    handover = Handover(os.urandom(8).hex(), password, container)
    try:
        RUN_FILE.write_text(handover.run_id)
        process = start_detached(program, handover)
    except OSError as error:
        raise FatalError(text(f"백그라운드에서 실행할 수 없습니다: {error}", f"Cannot run in the background: {error}")) from error

    with contextlib.ExitStack() as cleanup, LOG_FILE.open(encoding="utf-8", errors="replace") as log:
        cleanup.callback(process.kill)
        is_connected = False
        while not is_connected:
            time.sleep(0.1)
            exit_code = process.poll()
            is_connected = read_run_file() == handover.run_id + CONNECTED_MARK
            print(log.read(), end="", flush=True)
            if exit_code is not None:
                return exit_code
        cleanup.pop_all()

    stop = f"rm {shlex.quote(str(RUN_FILE))}"
    show(text(f"릴레이가 백그라운드에서 실행 중입니다. 로그: {LOG_FILE}", f"The relay is running in the background. Log: {LOG_FILE}"))
    show(text(f"끝내려면: {stop}", f"To stop it: {stop}"))
    return 0


def start_detached(program: CodeType, handover: Handover) -> subprocess.Popen[bytes]:
    # An earlier relay may still be writing to the old file.
    with contextlib.suppress(OSError):
        LOG_FILE.unlink()
    with LOG_FILE.open("wb") as log:
        process = subprocess.Popen(
            [sys.executable, "-c", RUN_FROM_INPUT, *sys.argv[1:]],
            stdin=subprocess.PIPE,
            stdout=log,
            stderr=log,
            env={**os.environ, "PYTHONIOENCODING": "utf-8"},
            start_new_session=True,
            # On Windows, a hidden console of its own outlasts the terminal, and keeps docker from opening windows.
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
        )
    assert process.stdin
    with process.stdin:
        process.stdin.write(marshal.dumps((program, tuple(handover))))
    return process


def report_connected(handover: Handover) -> None:
    if read_run_file() == handover.run_id:
        with RUN_FILE.open("a") as file:
            file.write(CONNECTED_MARK)


async def wait_for_stop(handover: Handover) -> None:
    """Also returns when a newer relay takes over the run file."""
    while read_run_file().startswith(handover.run_id):
        await asyncio.sleep(STOP_POLL_SECONDS)
    show(text("릴레이를 종료했습니다. 점수는 그대로입니다.", "The relay has stopped. Your points are kept."))
