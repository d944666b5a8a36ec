import base64
import contextlib
import itertools
import os
import threading
import time

import pytest

from leaderlab import InconclusiveError, LabError
from leaderlab.lightning import LightningLab

LOST_SETTLEMENT = "kill lost:LookupInvoice:SETTLED"

pytestmark = pytest.mark.filterwarnings("error::pytest.PytestUnhandledThreadExceptionWarning")


class Shop:
    """A small app, whose books are right only after `reconcile`."""

    def __init__(self, lab):
        self.lab = lab
        self.paid_msat = {}

    def checkout(self):
        invoice = self.lab.rest("/v1/invoices", {"value": 21})
        self.paid_msat[base64.b64decode(invoice["r_hash"]).hex()] = 0
        return invoice["payment_request"]

    def reconcile(self):
        for payment_hash, paid_msat in list(self.paid_msat.items()):
            if paid_msat == 0:
                invoice = self.lab.rest(f"/v1/invoice/{payment_hash}")
                if invoice["state"] in ("SETTLED", "CANCELED"):
                    collected = [htlc for htlc in invoice["htlcs"] if htlc["state"] == "SETTLED"]
                    self.paid_msat[payment_hash] = sum(int(htlc["amt_msat"]) for htlc in collected)

    def revenue_msat(self):
        self.reconcile()
        return sum(self.paid_msat.values())

    def sell_without_retry(self):
        self.lab.pay(self.checkout())
        self.reconcile()

    def check_books(self, gain):
        assert sum(self.paid_msat.values()) == gain.gained_msat


@pytest.fixture(scope="module")
def shared_lab():
    with LightningLab() as lab:
        yield lab


def do_nothing(*_):
    pass


def test_a_correct_app_passes(shared_lab, capsys):
    shop, gains = Shop(shared_lab), []

    def check(gain):
        gains.append(gain)
        assert threading.current_thread() is threading.main_thread()
        assert shop.revenue_msat() == gain.gained_msat

    report = shared_lab.sweep(lambda: shared_lab.pay(shop.checkout()), check, only="kill", outage=0.2, patience=60)
    assert {"kill unpaid", LOST_SETTLEMENT} <= set(report["played"])
    assert report["late"] == []
    assert "longer than 0.2 s" in report["message"]
    assert report["message"] in capsys.readouterr().err
    assert gains[-1].gained_msat > gains[-1].gained_in_run_msat == 21_000


def test_a_faulty_app_fails_with_the_story(shared_lab):
    shop = Shop(shared_lab)
    with pytest.raises(AssertionError, match=f'did not survive the restart "{LOST_SETTLEMENT}"') as failure:
        shared_lab.sweep(shop.sell_without_retry, shop.check_books, only=LOST_SETTLEMENT, patience=2)
    assert failure.type is AssertionError
    assert f"{failure.value.fault} {failure.value.point}" == LOST_SETTLEMENT
    assert [finding["kind"] for finding in failure.value.findings] == ["check", "invoice"]
    failure.match(r"AssertionError at test_sweep.py:\d+ in `assert sum\(")


def test_an_app_that_needs_a_restart_is_late(shared_lab):
    shop, lines = Shop(shared_lab), []
    report = shared_lab.sweep(
        shop.sell_without_retry, shop.check_books, restart=shop.reconcile, only=LOST_SETTLEMENT, patience=2, log=lines.append
    )
    assert report["late"] == [LOST_SETTLEMENT]
    begin, outcome, summary = lines
    assert [begin, summary] == [f"sweep 1/1: {LOST_SETTLEMENT}", report["message"]]
    assert outcome.startswith("  late, until the restart: check failed")


def test_the_optional_faults_are_played(shared_lab):
    shop, calls, initial_msat = Shop(shared_lab), [], shared_lab.gained_msat()
    report = shared_lab.sweep(
        lambda: shared_lab.pay(shop.checkout()),
        lambda gain: shop.revenue_msat() == gain.gained_msat,
        setup=lambda: calls.append("setup"),
        crash=lambda: calls.append("crash"),
        restart=lambda: calls.append("restart"),
        stall=0.2,
        keep_going=True,
        only="unpaid",
        patience=60,
    )
    faults = ["kill", "stop", "reboot", "stall", "outage", "crash"]
    if os.environ.get("LEADERLAB_REAL"):  # A real lnd sends a restart's errors itself.
        faults.remove("reboot")
    assert report["played"] == [f"{fault} unpaid" for fault in faults]
    assert calls[-4:] == ["setup", "crash", "restart", "setup"]
    assert shared_lab.gained_msat() - initial_msat == shop.revenue_msat() > 0


def test_an_abandoned_run_may_outlive_the_lab(lightning_lab):
    shop, released, abandoned = Shop(lightning_lab), threading.Event(), []

    def run():
        try:
            shop.checkout()
        except Exception:
            abandoned.append(threading.current_thread())
            released.wait()

    report = lightning_lab.sweep(run, do_nothing, only="kill lost:AddInvoice", patience=2)
    assert "run was still waiting" in report["message"]
    lightning_lab.close()
    released.set()
    abandoned[0].join()


@pytest.mark.parametrize(
    "run, check, reason",
    [
        (do_nothing, do_nothing, "passed no point"),
        (do_nothing, lambda _: False, "check failed: it returned False"),
        (do_nothing, lambda _: pytest.fail("🔥" * 20_000), "check failed: Failed at test_sweep.py.*: 🔥🔥"),
        (lambda: pytest.fail("sold out"), do_nothing, "run failed: Failed .*: sold out"),
    ],
)
def test_a_sweep_that_proves_nothing_is_inconclusive(shared_lab, run, check, reason):
    with pytest.raises(InconclusiveError, match=reason):
        shared_lab.sweep(run, check, patience=0.1)


def test_functions_that_would_not_run_are_refused(shared_lab):
    async def coroutine(*_):
        pass

    def generator(*_):
        yield

    for name, function in itertools.product(["run", "check"], [coroutine, lambda *_: coroutine(), generator]):
        with pytest.raises(TypeError, match=f"{name} is async"):
            shared_lab.sweep(**{"run": do_nothing, "check": do_nothing, name: function})


def test_an_interrupt_cancels_the_sweep(shared_lab):
    def check(_):
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        shared_lab.sweep(do_nothing, check)
    shared_lab.fail_at(None)  # The lab refuses this during a sweep.


def test_a_refused_start_leaves_the_other_sweep_running(shared_lab):
    def check(_):
        with pytest.raises(LabError, match="a sweep is running"):
            shared_lab.sweep(do_nothing, do_nothing)

    with pytest.raises(InconclusiveError, match="passed no point"):
        shared_lab.sweep(do_nothing, check)


def test_the_leader_fails_at_a_point(lightning_lab):
    lightning_lab.fail_at("unpaid")
    assert lightning_lab.points() == {"passed": [], "armed": "unpaid", "failedAt": None}
    lightning_lab.fail_at(None)
    assert lightning_lab.points()["armed"] is None
    lightning_lab.fail_at("lost:AddInvoice", by="stop", outage=0.2)
    with contextlib.suppress(OSError, LabError):
        Shop(lightning_lab).checkout()
        pytest.fail("the reply was not lost")
    assert lightning_lab.points()["failedAt"] == "lost:AddInvoice"


def test_a_partitioned_leader_is_replaced():
    with LightningLab(nodes=2) as lab:
        first = lab.node("lnd")
        assert lab.fault("latency", link="client:proxy", latency_ms=1)["spec"]["latencyMs"] == 1
        lab.fault("partition", link="lnd:etcd")
        deadline = time.monotonic() + 60
        while lab._request("snapshot")["leader"] in (first.name, None):
            assert time.monotonic() < deadline
            time.sleep(0.1)
        lab.heal()
        assert lab.faults() == []
        with pytest.raises(LabError, match="link is missing"):
            lab.fault("partition")


def test_postgres_is_stopped_and_started():
    with LightningLab("--db=postgres") as lab:
        lab.node("postgres").stop()
        assert lab.status()["postgres"] == "stopped"
        lab.node("postgres").start()
        Shop(lab).checkout()
