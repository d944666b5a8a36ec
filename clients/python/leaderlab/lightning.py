"""Tests Lightning apps against a simulated or real lnd, with the test acting as the other party."""

import collections
import json
import os
import re
import signal
import ssl
import tempfile
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Mapping
from typing import Any

from . import InconclusiveError, LabError, UnsupportedError, _leaderlab_command, _opener, _wait_until
from ._chain import ChainOperations
from ._node import LabNode
from ._payments import PaymentError, encode_record, format_amount, run_command, to_error
from ._process import ProcessGroup
from ._sweep import Sweep, SweepGain

__all__ = ["LabNode", "LightningLab", "PaymentError", "UnsupportedError"]

_PORT_FLAGS = ["--port=0", "--rpc-port=0", "--rest-port=0", "--bitcoind-port=0"]
_CLUSTER_FLAGS = ["--etcd-port=0", "--proxy-ports=0,0,0"]
_UNSUPPORTED_EXIT_CODE = 77

# How long a node may take to serve once the last leader's lease has expired.
_START_TIMEOUT_SECONDS = 30


class LightningLab(ChainOperations):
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
        lapse: bool = True,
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
            lapse: Whether to play the fault "lapse", in which blocks pass until lnd cancels a held payment.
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
        options.update(only=only, reboot=reboot, abort=abort, lapse=lapse, keepGoing=keep_going or None)
        return Sweep(self._send, callbacks).play(_without_none(options))

    def gained_msat(self) -> int:
        """Return what your node has gained in its channels and on chain since the lab started, after fees."""
        return int(self._request("lab")["gainedMsat"])

    def points(self) -> Any:
        """Return the points that your app has "passed", the one that is "armed", and the one that it has "failedAt"."""
        return self._request("points")

    def fail_at(self, point: str | None, *, by: str = "kill", outage: float | None = None) -> None:
        """Inject a fault once, when your app next reaches a point such as "lost:SendCoins".

        `by` is "kill", "stop", "disconnect", "reboot", "stall", "abort", "lapse" or "outage". The fault lasts at least
        `outage` seconds, 0.1 by default. None disarms the point. Either way, `points` starts over.
        """
        self._request("points/fail-at", {"point": point, "by": by, "outageMs": _to_milliseconds(outage)})

    def fault(self, kind: str, **fields: object) -> Any:
        """Inject a fault until `heal`, as in `fault("partition", link="lnd:etcd")`. Write latencyMs as `latency_ms`."""
        return self._request("faults", {"kind": kind, **{_to_camel_case(name): value for name, value in fields.items()}})

    def heal(self) -> None:
        """Undo all faults, newest first."""
        self._send("DELETE", "faults", None)

    def pay(
        self,
        invoice: str,
        *,
        from_: str | None = None,
        satoshis: int | None = None,
        amount_msat: int | None = None,
        custom_records: Mapping[int, str | bytes] | None = None,
        quantity: int | None = None,
        note: str | None = None,
        wait: bool = False,
        collect: bool = True,
    ) -> Any:
        """Pay as your app's customer, and return when the payment is settled or held. Raise PaymentError if it fails.

        `invoice` may also be an LNURL, a Lightning address, or a BOLT 12 offer, which takes a `quantity` and a `note`.
        For a keysend, it is a node's name or public key, and `custom_records` has text or bytes by type. With wait,
        pay as soon as your node serves. With collect=False, the invoice stays released until `collect_payment`, which
        needs lnd 0.22.
        """
        records = custom_records and {key: encode_record(value) for key, value in custom_records.items()}
        body = {"invoice": invoice, "from": from_, "satoshis": satoshis, "amountMsat": amount_msat, "wait": wait or None}
        body |= {"quantity": quantity, "note": note}
        try:
            return self._request("invoices/pay", {**body, "customRecords": records, "collect": collect})
        except PaymentError as error:
            if error.reason != "lnurl_unsupported":
                raise
        flags = {"from": from_, "wait": wait, "no-collect": not collect}
        return run_command(self.control, "pay", [invoice, format_amount(satoshis, amount_msat)], flags)

    def collect_payment(self, invoice: str, outcome: str = "all") -> Any:
        """End a payment that was kept released. The payee collects "all" of it, a "part" or "none".

        Return the final invoice, with its "collectedSatoshis".
        """
        return self._request("invoices/collect", {"invoice": invoice, "outcome": outcome})

    def create_invoice(
        self,
        satoshis: int | None = None,
        *,
        amount_msat: int | None = None,
        routing_fee_sat: int | None = None,
        routing_fee_msat: int | None = None,
        memo: str | None = None,
        description_hash: str | None = None,
        outcome: str = "settle",
        payee: str | None = None,
        expiry_seconds: int | None = None,
    ) -> Any:
        """Create an invoice for your app to pay. The outcome is "settle", "hold" or "fail", and the hash is in hex."""
        amounts = {"satoshis": satoshis, "amountMsat": amount_msat, "routingFeeSat": routing_fee_sat, "routingFeeMsat": routing_fee_msat}
        terms = {"memo": memo, "descriptionHash": description_hash, "outcome": outcome, "payee": payee, "expirySeconds": expiry_seconds}
        return self._request("invoices", {**amounts, **terms})

    def redeem(
        self,
        lnurl: str,
        satoshis: int | None = None,
        *,
        amount_msat: int | None = None,
        routing_fee_sat: int | None = None,
        routing_fee_msat: int | None = None,
        memo: str | None = None,
        description_hash: str | None = None,
        outcome: str = "settle",
        payee: str | None = None,
        expiry_seconds: int | None = None,
    ) -> Any:
        """Redeem an LNURL-withdraw, by default for its maximum, and return the invoice once your app has paid it.

        The options are those of `create_invoice`. Raise PaymentError if your app refuses, breaks the protocol or does not pay.
        """
        # Without its flag, the command would only create an invoice, so None must not leave it out.
        flags = {"redeem": lnurl or "", "memo": memo, "description-hash": description_hash, "outcome": outcome, "payee": payee}
        flags["routing-fee"] = format_amount(routing_fee_sat, routing_fee_msat)
        flags["expiry"] = None if expiry_seconds is None else f"{expiry_seconds}s"
        return run_command(self.control, "create-invoice", [format_amount(satoshis, amount_msat)], flags)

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
        """Return the changes of your app's invoices, payments and deposits that were never sent to it, once it has had time to catch up."""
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
        raise to_error(reply)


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
