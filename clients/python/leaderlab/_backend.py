"""Links to a server that the lab does not control."""

import json
import queue
import signal
import socket
from collections.abc import Sequence

from ._process import ProcessGroup
from ._verdict import Event


def split_backend_flag(flags: Sequence[str]) -> tuple[str | None, list[str]]:
    """Return the value of --backend, if it is among the flags, and the other flags."""
    for index, flag in enumerate(flags):
        if flag.startswith("--backend="):
            return flag.partition("=")[2], [*flags[:index], *flags[index + 1 :]]
        if flag == "--backend":
            return "".join(flags[index + 1 : index + 2]), [*flags[:index], *flags[index + 2 :]]
    return None, list(flags)


def check_reachable(address: str) -> None:
    """Raise OSError with advice unless a server listens at this host:port."""
    host, _, port = address.rpartition(":")
    if not host or "/" in host or "@" in host or not port.isdecimal() or not 0 < int(port) < 65536:
        raise OSError("the backend must be HOST:PORT, such as 127.0.0.1:6379")
    try:
        socket.create_connection((host.strip("[]"), int(port)), 10).close()
    except OSError as error:
        advice = "Start the server first, or correct the address."
        raise OSError(f"cannot connect to the backend at {address} ({error}). {advice}") from None


class BackendLink:
    """A `leaderlab link` process between one client and the backend. Raises OSError if it does not start."""

    def __init__(self, leaderlab: Sequence[str], name: str, backend: str) -> None:
        events: queue.SimpleQueue[Event] = queue.SimpleQueue()
        flags = ["--listen=127.0.0.1:0", "--control=0", "--raw", "--json", f"--to={backend}", f"--name={name}:backend"]
        self._process = ProcessGroup([*leaderlab, "link", *flags], {}, events.put)
        lines = []
        try:
            while (event := events.get(timeout=60)).kind == "line":
                if event.line.startswith('{"kind":"ready"'):
                    ready = json.loads(event.line)
                    self.address: str = ready["listen"]
                    self.control: str = ready["api"]
                    return
                lines.append(event.line)
        except queue.Empty:
            pass
        self.close()
        failure = "leaderlab link did not start. Is leaderlab on PATH, or installed for this directory?"
        raise OSError("\n".join([failure, *lines[-10:]]))

    def close(self) -> None:
        self._process.stop(signal.SIGKILL)
