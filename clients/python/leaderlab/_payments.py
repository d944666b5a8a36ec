"""Payment errors and arguments, and the commands that contact an LNURL, which the lab's API never does."""

import json
import subprocess
from collections.abc import Mapping
from typing import Any

from . import LabError, UnsupportedError, _leaderlab_command

# Longer than two requests to the app and a payment that waits for a failover.
_COMMAND_TIMEOUT_SECONDS = 240


class PaymentError(LabError):
    """A payment failed. `reason` is its actual cause, such as "expired", and `code` is lnd's failure reason or None."""

    def __init__(self, message: str, reason: str, code: str | None) -> None:
        super().__init__(message)
        self.reason = reason
        self.code = code


def to_error(reply: Any) -> LabError:
    """Convert an error of the HTTP API or of a command."""
    if reply.get("code") == UnsupportedError.code:
        return UnsupportedError(reply["error"])
    if "reason" in reply:
        return PaymentError(reply["error"], reply["reason"], reply["code"])
    return LabError(reply["error"])


def encode_record(value: str | bytes) -> object:
    return {"hex": value.hex()} if isinstance(value, (bytes, bytearray)) else value


def format_amount(satoshis: int | None, msat: int | None) -> str | None:
    if satoshis is not None and msat is not None:
        raise LabError("pass an amount either in satoshis or in millisatoshis, not both")
    if msat is not None:
        return f"{msat}msat"
    return None if satoshis is None else str(satoshis)


def run_command(api: str, name: str, args: list[str | None], flags: Mapping[str, object]) -> Any:
    """Run a command on a lab, and return its JSON. Arguments and flags that are None are left out."""
    words = [*_leaderlab_command(), name, f"--api={api}", "--json"]
    words += [f"--{flag}" if value is True else f"--{flag}={value}" for flag, value in flags.items() if value not in (None, False)]
    words += ["--", *(arg for arg in args if arg is not None)]
    try:
        result = subprocess.run(words, stdin=subprocess.DEVNULL, capture_output=True, timeout=_COMMAND_TIMEOUT_SECONDS)
    except subprocess.TimeoutExpired:
        raise LabError(f"leaderlab {name} did not finish in {_COMMAND_TIMEOUT_SECONDS} s") from None
    except (OSError, ValueError) as error:
        raise LabError(f"leaderlab {name} could not be started: {error}") from None
    try:
        reply = json.loads(result.stdout)
    except ValueError:
        raise LabError(f"leaderlab {name} failed: {result.stderr.decode(errors='replace')}") from None
    if result.returncode != 0:
        raise to_error(reply)
    return reply
