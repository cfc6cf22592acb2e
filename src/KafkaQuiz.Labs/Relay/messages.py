"""What the relay prints, in the learner's language."""

from __future__ import annotations

import re

# The server fills in "url", "token", "language" and "purpose" (RelayPurpose.cs).
SETTINGS: dict[str, str] = {}


def text(korean: str, english: str) -> str:
    return english if SETTINGS.get("language") == "en" else korean


def show(line: str) -> None:
    """Names come from the cluster and the server, so control characters must not reach the terminal."""
    print(re.sub(r"[\x00-\x09\x0b-\x1f\x7f-\x9f]", "?", line), flush=True)


class FatalError(Exception):
    """Ends the relay with a message."""
