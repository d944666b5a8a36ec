"""A process of a Lightning lab."""

import dataclasses
from collections.abc import Mapping
from typing import Any

from . import LabError
from ._api import ApiClient, call_rest, quote, to_camel_case


@dataclasses.dataclass(frozen=True)
class LabNode:
    """An instance of your node, a peer or a server. Get one from `LightningLab.node` or `LightningLab.wait_for_leader`."""

    name: str
    _lab: ApiClient = dataclasses.field(repr=False)

    @property
    def grpc_host(self) -> str:
        """Its own gRPC address, which bypasses the proxy."""
        return self._read("grpcHost")

    @property
    def rest_url(self) -> str:
        """Its own REST URL, which bypasses the proxy."""
        return self._read("restUrl")

    @property
    def cert(self) -> str:
        """Its TLS certificate in PEM format."""
        return self._read("cert")

    @property
    def cert_path(self) -> str:
        """The path of tls.cert."""
        return self._read("certPath")

    @property
    def macaroon(self) -> str:
        """Its admin macaroon in hex."""
        return self._read("macaroon")

    @property
    def macaroon_path(self) -> str:
        """The path of admin.macaroon."""
        return self._read("macaroonPath")

    @property
    def pubkey(self) -> str:
        """Its public key in hex, which is empty until it has served."""
        return self._read("pubkey")

    @property
    def state(self) -> str | None:
        """Its current wallet state, such as "SERVER_ACTIVE", or None while it is down."""
        return self._read("state")

    @property
    def is_paused(self) -> bool:
        """Whether it is frozen now."""
        return self._read("isPaused")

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

    def override(self, **changes: object) -> None:
        """Change how a simulated node behaves, as in `override(synced_to_chain=False)`. `LightningLab.heal` undoes it."""
        self._lab._send("PATCH", f"{self._path}/knobs", to_camel_case(changes))

    def withhold_replies(self, method: str | None) -> None:
        """Make it carry out new calls of a method, such as "SendPaymentV2", but never reply. None turns that off."""
        self.override(withhold_replies=method)

    def rest(self, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """Call its REST API, as `LightningLab.rest` calls your node's."""
        return call_rest(self.rest_url + path, self.cert_path, self.macaroon, body)

    def _control(self, action: str) -> None:
        self._lab._request(f"{self._path}/{action}", {})

    def _read(self, field: str) -> Any:
        details = self._lab._request(self._path)
        if "certPath" not in details:
            raise LabError(f"{self.name} is not an lnd node, so it has no {field}. Ask a node or a peer.")
        return details.get(field)

    @property
    def _path(self) -> str:
        return f"nodes/{quote(self.name)}"
