"""Runs a process in its own process group."""

import contextlib
import glob
import os
import signal
import subprocess
import threading
import time
import uuid
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import IO

from ._verdict import Event

# The number of bytes kept from each end of an overlong line.
_KEPT_BYTES = 32 * 1024

# Waits for its input to close. Then it kills the group $0, and each process that has the variable $1.
_WATCHDOG_SCRIPT = """read -r _; kill -KILL "-$0"
for file in $(grep -lz "^$1=" /proc/[0-9]*/environ); do pid=${file#/proc/}; kill -KILL "${pid%/*}"; done"""


class ProcessGroup:
    """A process and its children, which are killed when it exits or when the test process dies."""

    def __init__(self, command: Sequence[str], env: Mapping[str, str], record: Callable[[Event], None]) -> None:
        # The name of a variable that every descendant inherits.
        self._marker = f"LEADERLAB_GROUP_{uuid.uuid4().hex}"
        self._popen = subprocess.Popen(
            command,
            env={**os.environ, **env, self._marker: "1"},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )
        self.pid = self._popen.pid
        # Set once the process has exited and its output has been read.
        self.finished = threading.Event()
        self._exited_at: float | None = None
        self._record = record
        # The watchdog's stdin closes even if this process is killed, for example by a CI timeout.
        self._watchdog = subprocess.Popen(
            ["/bin/sh", "-c", _WATCHDOG_SCRIPT, str(self.pid), self._marker],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()
        threading.Thread(target=self._wait, daemon=True).start()

    @property
    def exit_code(self) -> int | None:
        return self._popen.returncode

    def signal(self, number: int) -> None:
        if self._exited_at is None:
            self._signal_group(number)

    def stop(self, number: int) -> None:
        """Send a signal and wait for the exit. Send SIGKILL after 5 seconds."""
        self.signal(number)
        if not self.finished.wait(5):
            self.signal(signal.SIGKILL)
            self.finished.wait(60)

    def _signal_group(self, number: int) -> None:
        try:
            os.killpg(self.pid, number)
        except (ProcessLookupError, PermissionError):  # macOS reports the latter for a group of zombies.
            pass
        # On Linux, descendants that have left the group get the signal too. Their graceful shutdown is up to the program.
        for path in glob.glob("/proc/[0-9]*/environ") if number != signal.SIGTERM else []:
            with contextlib.suppress(OSError), open(path, "rb") as file:
                if f"{self._marker}=".encode() in file.read():
                    os.kill(int(path.split("/")[2]), number)

    def _read(self) -> None:
        assert self._popen.stdout is not None
        with self._popen.stdout as output:
            for line in _read_lines(output):
                # A line that is read after the exit gets the exit's timestamp, so that a dead copy never appears to work.
                self._record(Event(self._exited_at or time.monotonic(), "line", line))

    def _wait(self) -> None:
        self._popen.wait()
        self._exited_at = time.monotonic()
        self._signal_group(signal.SIGKILL)
        with self._watchdog:
            self._watchdog.kill()
        self._reader.join(2)  # A daemon that left the group may hold the pipe open.
        self._record(Event(self._exited_at, "exited"))
        self.finished.set()


def _read_lines(output: IO[bytes]) -> Iterator[str]:
    """Yield each line. An overlong line loses its middle, because a work marker often follows output without a newline."""
    head = tail = b""
    while True:
        chunk = output.readline(_KEPT_BYTES)
        tail += chunk
        if len(tail) > 2 * _KEPT_BYTES:
            head = head or tail[:_KEPT_BYTES] + b" [truncated] "
            tail = tail[-_KEPT_BYTES:]
        if tail and (not chunk or chunk.endswith(b"\n")):
            yield (head + tail).decode(errors="replace").rstrip("\r\n")
            head = tail = b""
        if not chunk:
            return
