"""Takes the steps of a sweep. The lab chooses them, and decides the verdict."""

import contextlib
import dataclasses
import inspect
import os
import queue
import sys
import threading
import traceback
from collections.abc import Callable
from typing import Any

from . import UnsupportedError
from ._verdict import InconclusiveError

# A character takes up to 12 bytes in JSON, and the API accepts 16 kB. The lab shows only the first 600 characters.
_MAX_ERROR_CHARACTERS = 700
_BACKGROUND_ACTIONS = ("setup", "run", "crash")


@dataclasses.dataclass(frozen=True)
class SweepGain:
    """What your node has gained in its channels and on chain, after fees. A loss is negative."""

    gained_msat: int  # Since the sweep began.
    gained_in_run_msat: int  # Since the last run began, with its `setup`.


class Sweep:
    """The client's side of one sweep. `send` calls the HTTP API, and `callbacks` has a function for each action."""

    def __init__(self, send: Callable[[str, str, Any], Any], callbacks: dict[str, Callable[..., object]]) -> None:
        for name, callback in callbacks.items():
            if not callable(callback):
                raise TypeError(f"{name} must be a function, not {type(callback).__name__}")
            if inspect.iscoroutinefunction(callback):
                raise _create_async_error(name)
        self._send = send
        self._path = ""
        self._callbacks = {"log": _log_to_stderr, **callbacks}
        # Either thread may set this, and the calling thread raises it.
        self._fatal_error: TypeError | UnsupportedError | None = None

    def play(self, options: dict[str, Any]) -> Any:
        """Start the sweep, and return its report if it passes."""
        __tracebackhide__ = True
        abilities = {"canSetUp": "setup", "canCrash": "crash", "canRestart": "restart"}
        started = self._send("POST", "sweeps", {**options, **{key: True for key, name in abilities.items() if name in self._callbacks}})
        self._path = f"sweeps/{started['id']}"
        try:
            end = self._take_steps()
        except BaseException:
            with contextlib.suppress(Exception):
                self._send("DELETE", self._path, None)
            raise
        if end["status"] == "pass":
            return {name: value for name, value in end.items() if name not in ("action", "status")}
        error = AssertionError(end["message"]) if end["status"] == "fail" else InconclusiveError(end["message"])
        for name, default in (("fault", None), ("point", None), ("findings", []), ("failures", [])):
            setattr(error, name, end.get(name, default))
        raise error

    def _take_steps(self) -> Any:
        steps: queue.Queue[Any] = queue.Queue()
        threading.Thread(target=self._poll, args=(steps,), name="leaderlab-sweep-poll", daemon=True).start()
        while True:
            step = steps.get()
            if isinstance(step, BaseException):
                raise step
            if self._fatal_error is not None:
                raise self._fatal_error
            action = step["action"]
            if action == "end":
                return step
            if action == "check":
                self._complete(step, SweepGain(step["gainedMsat"], step["gainedInRunMsat"]))
            elif action == "restart":
                self._complete(step)
            elif action == "log":
                self._callbacks["log"](step["message"])

    def _poll(self, steps: queue.Queue[Any]) -> None:
        """Ask for steps even while `check` runs, because a crash can be due then, and because a silent client counts as dead."""
        try:
            while True:
                step = self._send("POST", f"{self._path}/next", {})
                if step["action"] in _BACKGROUND_ACTIONS:
                    threading.Thread(target=self._run, args=(step,), name=f"leaderlab-sweep-{step['action']}", daemon=True).start()
                steps.put(step)
                if step["action"] == "end":
                    return
        except BaseException as error:
            steps.put(error)

    def _run(self, step: Any) -> None:
        # An abandoned run may end after its sweep, or after the lab.
        with contextlib.suppress(Exception):
            self._complete(step)

    def _complete(self, step: Any, *args: object) -> None:
        error = self._call(step["action"], *args)
        result = {} if error is None else {"error": error[:_MAX_ERROR_CHARACTERS]}
        self._send("POST", f"{self._path}/result", {"id": step["id"], **result})

    def _call(self, name: str, *args: object) -> str | None:
        """Call one of the user's functions, and return why it failed, if it did."""
        try:
            result = self._callbacks[name](*args)
        except BaseException as error:  # pytest.fail does not raise an Exception.
            if name not in _BACKGROUND_ACTIONS and isinstance(error, (KeyboardInterrupt, SystemExit)):
                raise
            if isinstance(error, UnsupportedError):
                self._fatal_error = error
            return _describe_error(error)
        if inspect.isawaitable(result) or inspect.isasyncgen(result) or inspect.isgenerator(result):
            if inspect.iscoroutine(result):
                result.close()  # This avoids the warning that it was never awaited.
            self._fatal_error = _create_async_error(name)
            return str(self._fatal_error)
        return "it returned False" if name == "check" and result is False else None


def _log_to_stderr(line: str) -> None:
    print(line, file=sys.stderr, flush=True)


def _create_async_error(name: str) -> TypeError:
    return TypeError(
        f"{name} is async or a generator, so its body would never run. "
        "Pass a plain function that waits for the work, for example with asyncio.run()."
    )


def _describe_error(error: BaseException) -> str:
    """Return the exception's type, source line and message. The message comes last, because it may be truncated."""
    text, message = type(error).__name__, str(error)
    frames = traceback.extract_tb(error.__traceback__)[1:]  # The first frame is `_call`.
    if message:
        # A line in the callback's own file says more than one in a library. A bare assert has only its own line.
        frames = [frame for frame in frames if frame.filename == frames[0].filename]
    if frames:
        frame = frames[-1]
        text += f" at {os.path.basename(frame.filename)}:{frame.lineno}"
        if frame.line:
            text += f" in `{frame.line}`"
    return f"{text}: {message}" if message else text
