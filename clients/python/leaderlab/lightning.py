"""Tests Lightning apps against a simulated lnd, with the test acting as the other party."""

from __future__ import annotations

import collections
import json
import os
import shlex
import shutil
import signal
import ssl
import tempfile
import urllib.error
import urllib.parse
import urllib.request
from typing import Any

from . import LabError, _opener, _wait_until
from ._process import ProcessGroup

__all__ = ["LightningLab", "PaymentError"]

_PORT_FLAGS = ["--port=0", "--rpc-port=0", "--rest-port=0", "--bitcoind-port=0"]


class PaymentError(LabError):
    """A payment failed. `reason` is its actual cause, such as "expired", and `code` is lnd's failure reason or None."""

    def __init__(self, message: str, reason: str, code: str | None) -> None:
        super().__init__(message)
        self.reason = reason
        self.code = code


class LightningLab:
    """A funded node with a channel to its peer alice. Use it as a context manager, or call `close`.

    Your app connects with `grpc_host` or `rest_url`, `cert_path` and `macaroon` (in hex). `env` has the same values
    as environment variables. Methods return the HTTP API's JSON, and raise LabError if the lab rejects a request.
    """

    def __init__(self, *flags: str) -> None:
        """Start the lab in a temporary folder. The flags are passed to `leaderlab up`."""
        self._folder = tempfile.TemporaryDirectory(prefix="leaderlab-")
        program = ["leaderlab"] if shutil.which("leaderlab") else ["npx", "--no", "leaderlab"]
        command = [*program, "up", f"--dir={self._folder.name}", "--no-web", *_PORT_FLAGS, *flags]
        failure = "leaderlab up did not start. Is leaderlab on PATH, or installed for this directory?"
        output: collections.deque[str] = collections.deque(maxlen=10)
        try:
            self._server = ProcessGroup(command, {}, lambda event: output.append(event.line))
        except OSError as error:
            self._folder.cleanup()
            raise LabError(f"{failure}\n{error}") from None
        env_file = os.path.join(self._folder.name, ".env")
        _wait_until(120, lambda: os.path.exists(env_file) or self._server.finished.is_set())
        if not os.path.exists(env_file):
            self.close()
            raise LabError("\n".join([failure, *output]))
        with open(env_file, encoding="utf-8") as file:
            self.env: dict[str, str] = dict(word.split("=", 1) for word in shlex.split(file.read(), comments=True))
        self.grpc_host = self.env["LND_GRPC_HOST"]
        self.rest_url = self.env["LND_REST_URL"]
        self.cert_path = self.env["LND_CERT_PATH"]
        self.macaroon_path = self.env["LND_MACAROON_PATH"]
        self.macaroon = self.env["LND_MACAROON_HEX"]
        self.control = self.env["LEADERLAB_API"].rstrip("/")

    def __enter__(self) -> LightningLab:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Stop the lab and delete its folder."""
        self._server.stop(signal.SIGTERM)
        self._folder.cleanup()

    def pay(self, invoice: str, *, from_: str | None = None, satoshis: int | None = None, wait: bool = False) -> Any:
        """Pay an invoice as your app's customer, and return when it is settled or held. Raise PaymentError if it fails.

        With wait, pay as soon as your node serves.
        """
        return self._request("invoices/pay", {"invoice": invoice, "from": from_, "satoshis": satoshis, "wait": wait or None})

    def create_invoice(
        self,
        satoshis: int | None = None,
        *,
        memo: str | None = None,
        outcome: str = "settle",
        payee: str | None = None,
        expiry_seconds: int | None = None,
    ) -> Any:
        """Create an invoice for your app to pay. The outcome is "settle", "hold" or "fail"."""
        body = {"satoshis": satoshis, "memo": memo, "outcome": outcome, "payee": payee, "expirySeconds": expiry_seconds}
        return self._request("invoices", body)

    def lookup_invoice(self, invoice: str) -> Any:
        """Decode an invoice, and ask its payee for its state."""
        return self._request("invoices/lookup", {"invoice": invoice})

    def settle_invoice(self, invoice: str) -> Any:
        """Settle an invoice with the outcome "hold", once its payment has arrived."""
        return self._request("invoices/settle", {"invoice": invoice})

    def cancel_invoice(self, invoice: str) -> Any:
        """Cancel an open or held invoice."""
        return self._request("invoices/cancel", {"invoice": invoice})

    def expire_invoice(self, invoice: str) -> Any:
        """Make an open invoice expire now, without moving any clock."""
        return self._request("invoices/expire", {"invoice": invoice})

    def fail_next_payment(self, reason: str = "no_route") -> Any:
        """Make the next payment fail, whichever node sends it.

        With "stuck", it stays in flight until settle_invoice or cancel_invoice.
        """
        return self._request("payments/fail-next", {"reason": reason})

    def mine(self, blocks: int = 1, *, address: str | None = None) -> Any:
        """Mine blocks, and return the last. `address` gets the rewards."""
        return self._request("chain/mine", {"blocks": blocks, "address": address})

    def fund(self, to: str, satoshis: int, *, confirmed: bool = True) -> Any:
        """Send coins to a node ("lnd" is yours) or an address, and mine a block unless `confirmed` is false."""
        return self._request("chain/fund", {"to": to, "satoshis": satoshis, "confirmed": confirmed})

    def set_fee_rate(self, sat_per_vbyte: int) -> Any:
        """Set the fee rate that the chain estimates."""
        return self._request("chain/fee-rate", {"satPerVbyte": sat_per_vbyte})

    def stop_peer(self, name: str) -> Any:
        """Take a peer offline."""
        return self._request(f"peers/{urllib.parse.quote(name, safe='')}/stop", {})

    def start_peer(self, name: str) -> Any:
        """Start a stopped peer."""
        return self._request(f"peers/{urllib.parse.quote(name, safe='')}/start", {})

    def calls(self, method: str | None = None, *, node: str | None = None, limit: int | None = None) -> Any:
        """Return your app's latest RPC calls, oldest first."""
        query = urllib.parse.urlencode(_without_none({"method": method, "node": node, "limit": limit}))
        return self._request(f"calls?{query}")

    def missed_events(self) -> Any:
        """Return the changes of your app's invoices and payments that were never sent to it, once it has had time to catch up."""
        return self._request("missed-events")

    def rest(self, path: str, body: dict[str, Any] | None = None) -> Any:
        """Call your node's REST API as the app would: GET, or POST if there is a body. For a stream, return its last message."""
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=self.cert_path))
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), tls)
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.rest_url + path, data, {"Grpc-Metadata-macaroon": self.macaroon})
        try:
            with opener.open(request, timeout=120) as response:
                return json.loads(response.read().strip().splitlines()[-1])
        except urllib.error.HTTPError as error:
            raise LabError(error.read().decode(errors="replace")) from None

    def _request(self, path: str, body: dict[str, Any] | None = None) -> Any:
        data = None if body is None else json.dumps(_without_none(body)).encode()
        request = urllib.request.Request(f"{self.control}/api/{path}", data, {"Content-Type": "application/json"})
        try:
            with _opener.open(request, timeout=180) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            reply = json.load(error)
        if "reason" in reply:
            raise PaymentError(reply["error"], reply["reason"], reply["code"])
        raise LabError(reply["error"])


def _without_none(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}
