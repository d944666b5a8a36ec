"""Tests programs that elect a leader through etcd, or through a server of your own. For lnd, see `leaderlab.lightning`.

A `Lab` is an in-memory etcd whose clock and links the test controls. It runs copies of a program, each with its own
link to etcd, injects faults, and checks that two copies never work at once.
"""

import json
import os
import re
import shutil
import signal
import tempfile
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from ._backend import BackendLink, check_reachable, split_backend_flag
from ._process import ProcessGroup
from ._verdict import MIN_OVERLAP_SECONDS, Event, History, InconclusiveError, Rules, judge

__all__ = ["Copy", "InconclusiveError", "Lab", "LabError", "UnsupportedError"]

# The older half of a process's output is dropped once it exceeds either limit.
_MAX_LINES = 200_000
_MAX_CHARACTERS = 64 * 1024 * 1024

# The control API is on loopback, so it must not go through the proxy in http_proxy.
_opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class LabError(Exception):
    """The lab did not start, or rejected a request."""


class UnsupportedError(LabError):
    """The lab runs on real lnd, and only simulated nodes can do that. The pytest plugin skips the test."""

    code = "LAB_UNSUPPORTED"


class _Recording:
    """The events of one process, in bounded memory."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.events: list[Event] = []
        self.lines: list[str] = []
        self.dropped_lines = 0
        self._characters = 0

    def add(self, event: Event) -> None:
        with self.lock:
            self.events.append(event)
            if event.kind != "line":
                return
            self.lines.append(event.line)
            self._characters += len(event.line)
            if len(self.lines) > _MAX_LINES or self._characters > _MAX_CHARACTERS:
                count = len(self.lines) // 2
                del self.lines[:count], self.events[:count]
                self.dropped_lines += count
                self._characters = sum(map(len, self.lines))

    def last_lines(self) -> str:
        return "\n".join(line[:500] for line in self.lines[-10:])


class Lab:
    """An in-memory etcd. Use it as a context manager, or call `close`.

    `endpoint` is etcd's direct URL, http://127.0.0.1:PORT, which faults do not affect. `control` is the URL of the
    control API, for `leaderlab fault --api` and similar commands.
    """

    def __init__(
        self,
        *flags: str,
        limit: float = 30,
        backend: str | None = None,
        ttl: float = 3,
        allow_freeze_overlap: bool = False,
    ) -> None:
        """Start etcd. The flags are passed to `leaderlab etcd`, and `limit` is the timeout of `wait_for` in seconds.

        It runs the leaderlab on PATH, or else the version that npm has installed for the current directory.

        With `backend`, or the flag --backend, it starts nothing, and gives each copy a link to the server at that
        host:port, such as Redis or Postgres. `advance`, `endpoint` and `control` are then not available.

        `ttl` is how many seconds a copy may take to notice that it has lost its lock, after `half_open` on a backend or
        after a freeze. The latter needs `allow_freeze_overlap`, and is how client-go's leader behaves.
        """
        flag_value, other_flags = split_backend_flag(flags)
        self._backend = flag_value if backend is None else backend
        self._rules = Rules(self._backend is not None, ttl, allow_freeze_overlap)
        self._links: dict[str, BackendLink] = {}
        self.limit = limit
        self._copies: list[Copy] = []
        self._active_cuts: dict[str, str] = {}  # Fault IDs by link name.
        self._cut_links: list[str] = []
        self._postponed: tuple[str, str] | None = None  # The arguments of a `never_two` call that `close` must repeat.
        if self._backend is not None:
            if other_flags:
                raise LabError(f"{other_flags[0]} is a flag of the built-in server. Leave it out, or the backend.")
            try:
                check_reachable(self._backend)
            except OSError as error:
                raise LabError(str(error)) from None
            return
        self._folder = tempfile.TemporaryDirectory(prefix="leaderlab-")
        ready_file = os.path.join(self._folder.name, "ready.json")
        command = [
            *_leaderlab_command(),
            "etcd",
            "--control=0",
            f"--ready-file={ready_file}",
            "--log-level=warn",
            "--listen-client-urls=http://127.0.0.1:0",
            "--advertise-client-urls=http://127.0.0.1:0",
            *flags,
        ]
        failure = "leaderlab etcd did not start. Is leaderlab on PATH, or installed for this directory?"
        output = _Recording()
        try:
            self._server = ProcessGroup(command, {}, output.add)
        except OSError as error:
            self._folder.cleanup()
            raise LabError(f"{failure}\n{error}") from None
        _wait_until(60, lambda: os.path.exists(ready_file) or self._server.finished.is_set())
        if not os.path.exists(ready_file):
            self.close()
            raise LabError(f"{failure}\n{output.last_lines()}")
        with open(ready_file, encoding="utf-8") as file:
            ready = json.load(file)
        self.endpoint: str = ready["endpoint"]
        self.control: str = ready["control"]

    def __enter__(self) -> Lab:
        return self

    def __exit__(self, error_type: object = None, *_: object) -> None:
        if error_type is not None:
            self._postponed = None
        self.close()

    def close(self) -> None:
        """Kill every copy, then stop etcd. Raise AssertionError if a postponed `never_two` fails."""
        postponed, self._postponed = self._postponed, None
        try:
            if postponed is not None:
                self._check_never_two(*postponed)
        finally:
            for copy in self._copies:
                copy.kill()
            for link in self._links.values():
                link.close()
            if self._backend is None:
                self._server.stop(signal.SIGTERM)
                self._folder.cleanup()

    def address(self, name: str) -> str:
        """Open a named link to the server and return its host:port, or one for each member separated by commas."""
        if self._backend is None:
            return ",".join(self._request("POST", "programs", {"name": name})["endpoints"])
        if name in self._links:
            raise LabError(f"there is a link {name} already")
        try:
            self._links[name] = BackendLink(_leaderlab_command(), name, self._backend)
        except OSError as error:
            raise LabError(str(error)) from None
        return self._links[name].address

    def cut(self, name: str) -> None:
        """Partition the named link. Its connections stay open, but nothing gets through."""
        self._inject(name, "partition")

    def half_open(self, name: str) -> None:
        """Close only the server's side of the named link's open connections. It replaces a `cut`."""
        self._inject(name, "halfOpen")

    def _inject(self, name: str, kind: str) -> None:
        self.heal(name)
        fault = {"kind": kind, "link": f"{name}:{self._server_name}"}
        self._active_cuts[name] = self._request("POST", "faults", fault, link=name)["id"]
        self._cut_links.append(name)

    def heal(self, name: str) -> None:
        """Undo `cut` or `half_open`."""
        if name in self._active_cuts:
            self._request("DELETE", f"faults/{self._active_cuts.pop(name)}", link=name)

    def advance(self, seconds: float) -> None:
        """Move etcd's clock forward, so that leases expire. The copies' clocks are not affected."""
        self._request("POST", "time", {"action": "pause"})
        self._request("POST", "time", {"action": "advance", "ms": seconds * 1000})
        self._request("POST", "time", {"action": "resume"})

    def run(self, *command: str) -> Copy:
        """Start a copy of a program.

        The copy gets etcd's address in ETCD_ENDPOINTS and in place of {etcd} in its arguments, and its name in LAB_NAME
        and in place of {name}. This waits up to 10 seconds for a key with a lease to appear, so that the first copy
        becomes the leader.

        With a backend, the address is in LAB_BACKEND, {backend}, {backend-host} and {backend-port}, and this waits up
        to 10 seconds for the copy to connect. Call `wait_for` to be sure that it leads.
        """
        copy = Copy(self, f"copy-{len(self._copies) + 1}", command)
        self._copies.append(copy)
        _wait_until(10, lambda: copy.has_ended or self._has_started(copy.name))
        return copy

    def _has_started(self, name: str) -> bool:
        if self._backend is not None:
            return self._was_link_used(name)
        return any(lease["keys"] for lease in self._request("GET", "etcd/leases"))

    @property
    def _server_name(self) -> str:
        """The second half of a link's name, and the name of the server's placeholder."""
        return "etcd" if self._backend is None else "backend"

    def never_two(self, begins: str, ends: str = "") -> str:
        """Raise AssertionError if two copies have ever worked at once. Otherwise return what was exercised.

        A copy works from a line that contains `begins` until a line that contains `ends`, or until it exits. A frozen
        copy does not work, and has 0.3 s to stop after it wakes up.

        Raises InconclusiveError if the test could not have shown an overlap: no line matched, fewer than two copies took
        part, a partitioned link was never used, or output was dropped.

        A call before the second copy has been started and before any partition is postponed until `close`, unless a
        later call replaces it.
        """
        __tracebackhide__ = True  # Makes pytest point at the test's own line.
        self._postponed = None
        if len(self._copies) != 1 or self._cut_links or not any(begins in line for line in self._copies[0].lines):
            return self._check_never_two(begins, ends)
        self._postponed = (begins, ends)
        return "postponed: only one copy has been started"

    def _check_never_two(self, begins: str, ends: str) -> str:
        __tracebackhide__ = True
        time.sleep(2 * MIN_OVERLAP_SECONDS)  # An overlap may have only just begun.
        now = time.monotonic()
        events = {copy.name: list(copy._recording.events) for copy in self._copies}
        for copy in self._copies:
            if copy._recording.dropped_lines > 0:
                raise InconclusiveError(
                    f"inconclusive: {copy.name} printed so much that its first lines were dropped. Make it log less."
                )
        used_links = {name for name in {*events, *self._cut_links} if self._was_link_used(name)}
        return judge(History(now, events, self._cut_links, used_links), begins, ends, self._rules)

    def _was_link_used(self, name: str) -> bool:
        # "*" is a partition of every link.
        path = f"programs/{name}" if self._backend is None else "traffic"
        return name == "*" or self._request("GET", path, link=name)["acceptedConnections"] > 0

    def _request(self, method: str, path: str, body: object = None, link: str | None = None) -> Any:
        if self._backend is None:
            control = self.control
        elif link is None:
            raise LabError("this needs control of the server, which a lab with a backend does not have")
        elif link not in self._links:
            raise LabError(f"there is no link {link}. Open it with address or run first.")
        else:
            control = self._links[link].control
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(
            f"{control}/api/{path}", data, {"Content-Type": "application/json"}, method=method
        )
        try:
            with _opener.open(request, timeout=60) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            raise LabError(json.load(error)["error"]) from None


class Copy:
    """One copy of a program, with its own link to etcd. `Lab.run` creates it."""

    def __init__(self, lab: Lab, name: str, command: tuple[str, ...]) -> None:
        self.name = name
        self._lab = lab
        self._recording = _Recording()
        self.lines = self._recording.lines
        self._awaited = 0  # The number of lines that `wait_for` has consumed, including dropped ones.
        address, server = lab.address(name), lab._server_name
        host, _, port = address.split(",")[0].partition(":")
        values = {server: address, f"{server}-host": host, f"{server}-port": port, "name": name}
        variable = "ETCD_ENDPOINTS" if server == "etcd" else "LAB_BACKEND"
        self._process = ProcessGroup(
            [re.sub(r"\{([a-z-]+)\}", lambda found: values.get(found[1], found[0]), word) for word in command],
            {variable: address, "LAB_NAME": name, "PYTHONUNBUFFERED": "1"},
            self._recording.add,
        )

    @property
    def has_ended(self) -> bool:
        """Whether the process has exited and its output has been read."""
        return self._process.finished.is_set()

    def wait_for(self, text: str) -> None:
        """Wait for a line that contains this text, starting after the line that the previous call found."""
        __tracebackhide__ = True
        deadline = time.monotonic() + self._lab.limit
        while True:
            has_ended = self.has_ended  # Read first, so that the search includes the last line.
            if self._consume_until(text):
                return
            if has_ended or time.monotonic() > deadline:
                reason = f"exited without printing {text!r}" if has_ended else f"printed no {text!r} in {self._lab.limit} s"
                raise AssertionError(f"{self.name} {reason}. Its last lines:\n{self._recording.last_lines()}")
            time.sleep(0.01)

    def cut(self) -> None:
        """Partition the copy from the server. Its connections stay open, but nothing gets through."""
        self._lab.cut(self.name)

    def half_open(self) -> None:
        """Close only the server's side of the copy's open connections, which releases a session lock without notice.

        With a backend, `never_two` then gives the copy the lab's `ttl` to stop.
        """
        self._recording.add(Event(time.monotonic(), "half_opened"))
        self._lab.half_open(self.name)

    def heal(self) -> None:
        """Undo `cut` or `half_open` after one more second, because the copy must stop before it can reach the server."""
        time.sleep(1)
        self._lab.heal(self.name)

    def freeze(self) -> None:
        """Pause the process with SIGSTOP."""
        self._process.signal(signal.SIGSTOP)
        self._recording.add(Event(time.monotonic(), "frozen"))

    def wake(self) -> None:
        """Resume the process with SIGCONT."""
        self._process.signal(signal.SIGCONT)
        self._recording.add(Event(time.monotonic(), "woken"))

    def kill(self) -> None:
        """Send SIGKILL and wait for the exit."""
        self._process.stop(signal.SIGKILL)

    def terminate(self) -> None:
        """Send SIGTERM and wait for the exit. Send SIGKILL after 5 seconds."""
        self._process.stop(signal.SIGTERM)

    def _consume_until(self, text: str) -> bool:
        with self._recording.lock:
            dropped = self._recording.dropped_lines
            self._awaited = max(self._awaited, dropped)
            while self._awaited < dropped + len(self.lines):
                self._awaited += 1
                if text in self.lines[self._awaited - dropped - 1]:
                    return True
        return False


def _leaderlab_command() -> list[str]:
    """npx is the last resort: it exits at once on SIGTERM, so the lab would be killed before it has removed its files."""
    installed = (str(folder / "node_modules" / ".bin" / "leaderlab") for folder in (Path.cwd(), *Path.cwd().parents))
    program = next(filter(shutil.which, ("leaderlab", *installed)), None)
    return [program] if program else ["npx", "--no", "leaderlab"]


def _wait_until(timeout: float, is_done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + timeout
    while not is_done() and time.monotonic() < deadline:
        time.sleep(0.01)
