"""Tests Lightning apps against a simulated lnd, with the test acting as the other party."""

from __future__ import annotations

import collections
import dataclasses
import json
import os
import re
import signal
import ssl
import tempfile
import urllib.error
import urllib.parse
import urllib.request
from typing import Any, Callable

from . import InconclusiveError, LabError, _leaderlab_command, _opener, _wait_until
from ._process import ProcessGroup
from ._sweep import Sweep, SweepGain

__all__ = ["LabNode", "LightningLab", "PaymentError"]

_PORT_FLAGS = ["--port=0", "--rpc-port=0", "--rest-port=0", "--bitcoind-port=0"]
_CLUSTER_FLAGS = ["--etcd-port=0", "--proxy-ports=0,0,0"]

# How long a node may take to serve once the last leader's lease has expired.
_START_TIMEOUT_SECONDS = 30


class PaymentError(LabError):
    """A payment failed. `reason` is its actual cause, such as "expired", and `code` is lnd's failure reason or None."""

    def __init__(self, message: str, reason: str, code: str | None) -> None:
        super().__init__(message)
        self.reason = reason
        self.code = code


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


class LightningLab:
    """A funded node with a channel to its peer alice. Use it as a context manager, or call `close`.

    Your app connects with `grpc_host` or `rest_url`, `cert_path` and `macaroon` (in hex). `env` has the same values
    as environment variables. Methods return the HTTP API's JSON, and raise LabError if the lab rejects a request.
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
        _wait_until(120, lambda: os.path.exists(env_file) or self._server.finished.is_set())
        if not os.path.exists(env_file):
            self.close()
            raise LabError("\n".join([failure, *output]))
        with open(env_file, encoding="utf-8") as file:
            self.env: dict[str, str] = _parse_env(file.read())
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

    def node(self, name: str) -> LabNode:
        """Return an instance of your node, such as "lnd-2", or a peer, such as "alice".

        "lnd" is the instance that leads at the time of this call. While none of several leads, that raises LabError.
        "postgres" is the database of a lab with the flag --db=postgres.
        """
        snapshot = self._request("snapshot")
        if name == "lnd":
            name = snapshot["nodes"][0]["name"] if len(snapshot["nodes"]) == 1 else snapshot["leader"]
            if name is None:
                raise LabError("no node leads now; call wait_for_leader first")
        names = [node["name"] for node in snapshot["nodes"] + snapshot.get("peers", [])]
        if snapshot.get("postgres"):
            names.append("postgres")
        if name not in names:
            raise LabError(f"there is no node {name}, only {', '.join(names)}")
        return LabNode(name, self)

    def wait_for_leader(self) -> LabNode:
        """Wait until a leader serves and the proxy routes to it, and return that node.

        After a kill or pause, that is the successor. Raise LabError 30 seconds after the TTL.
        """
        snapshot = self._request("snapshot")
        timeout = snapshot["sessionTtlSeconds"] + _START_TIMEOUT_SECONDS

        def poll() -> bool:
            nonlocal snapshot
            snapshot = self._request("snapshot")
            return _is_leader_reachable(snapshot)

        _wait_until(timeout, poll)
        if _is_leader_reachable(snapshot):
            return LabNode(snapshot["leader"], self)
        states = ", ".join(f"{node['name']} is {_describe_state(node)}" for node in snapshot["nodes"])
        raise LabError(
            f"gave up waiting for a leader after {timeout} s: {states}. "
            "Check that a node, etcd and the clock are running, and that no fault is in the way."
        )

    def sweep(
        self,
        run: Callable[[], object],
        check: Callable[[SweepGain], object],
        *,
        setup: Callable[[], object] | None = None,
        restart: Callable[[], object] | None = None,
        crash: Callable[[], object] | None = None,
        stall: float | None = None,
        reboot: bool = True,
        abort: bool = True,
        keep_going: bool = False,
        patience: float | None = None,
        outage: float | None = None,
        only: str | None = None,
        log: Callable[[str], object] | None = None,
    ) -> Any:
        """Run your app's happy path, and then again with each fault at each of its points.

        Return a "message", and the faults that were "played", "unreached" and "late". Raise AssertionError at the first
        one that your app does not survive, and InconclusiveError if the sweep can prove nothing. Both have the
        attributes `fault`, `point`, `findings` and `failures`.

        Args:
            run: Takes your app through its happy path, and waits for the outcome. It may raise after a fault. Each call
                of it, `setup` or `crash` gets a daemon thread. The other functions run on the calling thread.
            check: Raises or returns False unless your app's books are right. It is retried. Its argument has the
                node's `gained_msat` since the sweep began, and `gained_in_run_msat` since the last run began.
            setup: Prepares each run, for example by funding a new account. No fault is injected into it.
            restart: Restarts your app with its data. If that repairs the books, the fault passes as late.
            crash: Kills your app without warning, and waits for its exit. It adds the fault "crash", and needs `restart`.
            stall: How many seconds the fault "stall" delays a payment. Exceed your app's timeouts. The default is 3.5.
            reboot: Whether to play the fault "reboot", in which lnd answers with the errors of a restart.
            abort: Whether to play the fault "abort", in which only the payment call ends with an error.
            keep_going: Goes on after a failure, and groups the failures that have the same findings.
            patience: How many seconds your app may take to catch up. The default is 10.
            outage: The least number of seconds for which a fault lasts. The default is 0.1, and 3.5 for the fault "outage".
            only: Plays only one kind of fault, one point, or both, as in "kill unpaid".
            log: Receives a line for each fault, and the summary of a pass. The default is standard error.
        """
        __tracebackhide__ = True
        callbacks = {"run": run, "check": check, **_without_none({"setup": setup, "restart": restart, "crash": crash, "log": log})}
        durations = {"patienceMs": patience, "outageMs": outage, "stallMs": stall}
        options = {name: _to_milliseconds(seconds) for name, seconds in durations.items()}
        options.update(only=only, reboot=reboot, abort=abort, keepGoing=keep_going or None)
        return Sweep(self._send, callbacks).play(_without_none(options))

    def gained_msat(self) -> int:
        """Return what your node has gained in its channels and on chain since the lab started, after fees."""
        return int(self._request("lab")["gainedMsat"])

    def points(self) -> Any:
        """Return the points that your app has "passed", the one that is "armed", and the one that it has "failedAt"."""
        return self._request("points")

    def fail_at(self, point: str | None, *, by: str = "kill", outage: float | None = None) -> None:
        """Inject a fault once, when your app next reaches a point such as "lost:SendCoins".

        `by` is "kill", "stop", "disconnect", "reboot", "stall", "abort" or "outage". The fault lasts at least `outage` seconds,
        0.1 by default. None disarms the point. Either way, `points` starts over.
        """
        self._request("points/fail-at", {"point": point, "by": by, "outageMs": _to_milliseconds(outage)})

    def fault(self, kind: str, **fields: object) -> Any:
        """Inject a fault until `heal`, as in `fault("partition", link="lnd:etcd")`. Write latencyMs as `latency_ms`."""
        return self._request("faults", {"kind": kind, **{_to_camel_case(name): value for name, value in fields.items()}})

    def heal(self) -> None:
        """Undo all faults, newest first."""
        self._send("DELETE", "faults", None)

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

    def assert_no_missed_events(self) -> str:
        """Wait for your app to catch up, like `status --strict`, and return a summary of what was judged.

        Raise AssertionError if it missed a change, and InconclusiveError if there was none to judge.
        """
        verdict = self._request("missed-events/verdict")
        message: str = verdict["message"]
        if verdict["status"] == "pass":
            return message
        raise AssertionError(message) if verdict["status"] == "fail" else InconclusiveError(message)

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
        return self._send("GET", path, None) if body is None else self._send("POST", path, _without_none(body))

    def _send(self, method: str, path: str, body: dict[str, Any] | None) -> Any:
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.control}/api/{path}", data, {"Content-Type": "application/json"}, method=method)
        try:
            with _opener.open(request, timeout=180) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            reply = json.load(error)
        if "reason" in reply:
            raise PaymentError(reply["error"], reply["reason"], reply["code"])
        raise LabError(reply["error"])


def _is_leader_reachable(snapshot: Any) -> bool:
    leader, proxy = snapshot["leader"], snapshot["proxy"]
    is_serving = any(node["name"] == leader and _describe_state(node) == "SERVER_ACTIVE" for node in snapshot["nodes"])
    return is_serving and (proxy is None or proxy["leader"] == leader)


def _describe_state(node: Any) -> str:
    return "paused" if node["isPaused"] else node["state"] or node["status"]


def _to_milliseconds(seconds: float | None) -> int | None:
    if seconds is None:
        return None
    if not isinstance(seconds, (int, float)):
        raise TypeError(f"a duration must be a number of seconds, not {seconds!r}")
    return round(seconds * 1000)


def _to_camel_case(name: str) -> str:
    return re.sub(r"_([a-z])", lambda found: found[1].upper(), name)


def _without_none(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}


def _parse_env(text: str) -> dict[str, str]:
    """Read the lab's .env as a shell does. shlex would keep the backslash before a $ or a backtick."""
    lines = re.findall(r"""^(\w+)=(['"]?)(.*?)\2$""", text, re.MULTILINE)
    return {name: re.sub(r"\\(.)", r"\1", value) if quote == '"' else value for name, quote, value in lines}
