"""Fault injection: by hand, at one point, or at each point in turn."""

from collections.abc import Callable

from ._api import ApiClient, quote, to_camel_case, to_milliseconds, without_none
from ._sweep import Sweep, SweepGain
from .replies import Fault, Points, SweepReport


class FaultOperations(ApiClient):
    """Breaks the lab, and heals it."""

    def fault(self, kind: str, **fields: object) -> Fault:
        """Inject a fault until `heal`, or for `for_ms`, as in `fault("partition", link="lnd:etcd")`. Write latencyMs as `latency_ms`."""
        return self._request("faults", {"kind": kind, **to_camel_case(fields)})

    def faults(self) -> list[Fault]:
        """Return what `fault`, `override`, `fail_at` and `fail_next_payment` have injected, and is still in effect."""
        return self._request("faults")

    def undo(self, fault: Fault) -> None:
        """Undo one fault, unless it has ended."""
        self._send("DELETE", f"faults/{quote(fault['id'])}", None, missing_ok=True)

    def heal(self) -> None:
        """Undo all faults, newest first."""
        self._send("DELETE", "faults", None)

    def points(self) -> Points:
        """Return the points that your app has "passed", the one that is "armed", and the one that it has "failedAt"."""
        return self._request("points")

    def fail_at(self, point: str | None, *, by: str = "kill", outage: float | None = None) -> None:
        """Inject a fault once, when your app next reaches a point such as "lost:SendCoins".

        `by` is "kill", "stop", "disconnect", "reboot", "stall", "abort", "lapse" or "outage". The fault lasts at least
        `outage` seconds, 0.1 by default. None disarms the point. Either way, `points` starts over.
        """
        self._request("points/fail-at", {"point": point, "by": by, "outageMs": to_milliseconds(outage)})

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
    ) -> SweepReport:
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
        callbacks = {"run": run, "check": check, **without_none({"setup": setup, "restart": restart, "crash": crash, "log": log})}
        durations = {"patienceMs": patience, "outageMs": outage, "stallMs": stall}
        options: dict[str, object] = {name: to_milliseconds(seconds) for name, seconds in durations.items()}
        options.update(only=only, reboot=reboot, abort=abort, lapse=lapse, keepGoing=keep_going or None)
        return Sweep(self._send, callbacks).play(without_none(options))
