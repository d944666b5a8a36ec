"""Tests Lightning apps against a simulated or real lnd, with the test acting as the other party."""

import collections
import os
import re
import signal
import sys
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Self

from . import LabError, UnsupportedError, _leaderlab_command, _wait_until
from ._api import PaymentError, call_rest
from ._chain import ChainOperations
from ._clock import LabClock
from ._faults import FaultOperations
from ._network import NetworkOperations
from ._node import LabNode
from ._payments import PaymentOperations
from ._process import ProcessGroup
from ._reports import ReportOperations
from ._sweep import SweepGain
from ._trace import needs_trace, running_labs, save_trace

__all__ = ["LabClock", "LabNode", "LightningLab", "PaymentError", "SweepGain", "UnsupportedError"]

_PORT_FLAGS = ["--port=0", "--rpc-port=0", "--rest-port=0", "--bitcoind-port=0"]
_CLUSTER_FLAGS = ["--etcd-port=0", "--proxy-ports=0,0,0"]
_UNSUPPORTED_EXIT_CODE = 77


class LightningLab(PaymentOperations, ChainOperations, NetworkOperations, FaultOperations, ReportOperations):
    """A funded node with a channel to its peer alice. Use it as a context manager, or call `close`.

    Your app connects with `grpc_host` or `rest_url`, `cert_path` and `macaroon` (in hex). `env` has the same values
    as environment variables. Methods return the HTTP API's JSON, whose types are in `leaderlab.replies`, and raise
    LabError if the lab rejects a request.
    """

    def __init__(self, *flags: str, nodes: int = 1) -> None:
        """Start the lab in a temporary folder. The flags are passed to `leaderlab up`.

        With several `nodes`, it is a cluster behind a proxy, so the lab's addresses follow the leader.
        """
        if nodes < 1:
            raise ValueError(f"nodes must be at least 1, not {nodes}")
        if nodes > 1:
            flags = (f"--nodes={nodes}", *_CLUSTER_FLAGS, *flags)
        self._folder = tempfile.TemporaryDirectory(prefix="leaderlab-")
        command = [*_leaderlab_command(), "up", f"--dir={self._folder.name}", "--no-web", *_PORT_FLAGS, *flags]
        failure = "leaderlab up did not start. Is leaderlab on PATH, or installed for this directory?"
        output: collections.deque[str] = collections.deque(maxlen=10)
        try:
            self._server = ProcessGroup(command, {}, lambda event: output.append(event.line))
        except OSError as error:
            self._folder.cleanup()
            raise LabError(f"{failure}\n{error}") from None
        env_file = os.path.join(self._folder.name, ".env")
        # Real nodes take over a minute on a busy machine. A start that fails ends the wait at once.
        _wait_until(300, lambda: os.path.exists(env_file) or self._server.finished.is_set())
        if not os.path.exists(env_file):
            self.close()
            if self._server.exit_code == _UNSUPPORTED_EXIT_CODE:
                raise UnsupportedError("\n".join(output).strip())
            raise LabError("\n".join([failure, *output]))
        with open(env_file, encoding="utf-8") as file:
            self.env: dict[str, str] = _parse_env(file.read())
        self.grpc_host = self.env["LND_GRPC_HOST"]
        self.rest_url = self.env["LND_REST_URL"]
        self.cert_path = self.env["LND_CERT_PATH"]
        self.macaroon_path = self.env["LND_MACAROON_PATH"]
        self.macaroon = self.env["LND_MACAROON_HEX"]
        self.control = self.env["LEADERLAB_API"].rstrip("/")
        self.time = LabClock(self)
        running_labs.append(self)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Stop the lab and delete its folder. An exception that is on its way out gets the lab's trace as a note."""
        try:
            if self in running_labs:
                running_labs.remove(self)
                if (error := sys.exception()) and needs_trace(error):
                    test_name = os.environ.get("PYTEST_CURRENT_TEST", "").rpartition("::")[2].removesuffix(" (call)")
                    error.add_note(save_trace(self, test_name))
        finally:
            self._server.stop(signal.SIGTERM)
            self._folder.cleanup()

    @property
    def cert(self) -> str:
        """Your node's TLS certificate in PEM format."""
        return Path(self.cert_path).read_text()

    def advance(self, seconds: float) -> None:
        """Advance the lab's clock, which `time.pause()` has paused. Your app's timers are not affected."""
        self.time.advance(seconds)

    def rest(self, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """Call your node's REST API as the app would: GET, or POST if there is a body. For a stream, return its last message."""
        return call_rest(self.rest_url + path, self.cert_path, self.macaroon, body)


def _parse_env(text: str) -> dict[str, str]:
    """Read the lab's .env as a shell does. shlex would keep the backslash before a $ or a backtick."""
    lines = re.findall(r"""^(\w+)=(['"]?)(.*?)\2$""", text, re.MULTILINE)
    return {name: re.sub(r"\\(.)", r"\1", value) if quote == '"' else value for name, quote, value in lines}
