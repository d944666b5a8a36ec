"""A process of a Lightning lab."""

import dataclasses
import urllib.parse
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .lightning import LightningLab


@dataclasses.dataclass(frozen=True)
class LabNode:
    """An instance of your node, a peer or Postgres. Get one from `LightningLab.node` or `LightningLab.wait_for_leader`."""

    name: str
    _lab: LightningLab = dataclasses.field(repr=False)

    def kill(self) -> None:
        """Kill it, like `kill -9`. A leader cannot resign, so its lease has to expire."""
        self._control("kill")

    def stop(self) -> None:
        """Stop it gracefully, like SIGTERM, and wait for its exit. A leader resigns."""
        self._control("stop")

    def start(self) -> None:
        """Start it on the same ports. If it is going to lead, `wait_for_leader` waits until it serves."""
        self._control("start")

    def restart(self) -> None:
        """Stop it if it is running, then start it."""
        self._control("restart")

    def pause(self) -> None:
        """Freeze it, like SIGSTOP. Calls to it hang, and the rest of the lab keeps running."""
        self._control("pause")

    def resume(self) -> None:
        """Let it continue, like SIGCONT. A leader that was replaced meanwhile does not know that yet."""
        self._control("resume")

    def withhold_replies(self, method: str | None) -> None:
        """Make it carry out new calls of a method, such as "SendPaymentV2", but never reply. None turns that off."""
        self._lab._send("PATCH", self._path("knobs"), {"withholdReplies": method})

    def _control(self, action: str) -> None:
        self._lab._request(self._path(action), {})

    def _path(self, suffix: str) -> str:
        return f"nodes/{urllib.parse.quote(self.name, safe='')}/{suffix}"
