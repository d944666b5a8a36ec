import pytest

from leaderlab import LabError, lightning
from leaderlab.lightning import LightningLab


def read_balance(lab):
    return int(lab.rest("/v1/balance/channels")["local_balance"]["sat"])


@pytest.mark.parametrize("action, recovery", [("kill", ["start"]), ("stop", ["start"]), ("pause", ["resume", "restart"])])
def test_the_successor_is_paid_and_the_old_leader_comes_back(action, recovery):
    with LightningLab(nodes=2) as lab:
        before = read_balance(lab)
        invoice = lab.rest("/v1/invoices", {"value": 2100})["payment_request"]
        first = lab.node("lnd")
        getattr(first, action)()
        second = lab.wait_for_leader()
        assert second != first
        assert lab.node("lnd") == second
        lab.pay(invoice)

        for step in recovery:
            getattr(first, step)()
        second.stop()
        assert lab.wait_for_leader() == first
        assert read_balance(lab) == before + 2100


def test_a_single_node_and_a_peer_have_the_same_actions(lightning_lab):
    lightning_lab.node("lnd").kill()
    lightning_lab.node("lnd").start()
    assert lightning_lab.wait_for_leader().name == "lnd-1"
    assert read_balance(lightning_lab) > 0
    lightning_lab.node("alice").kill()
    with pytest.raises(LabError, match="alice is offline"):
        lightning_lab.create_invoice(1)
    with pytest.raises(LabError, match="there is no node bob, only lnd-1, alice"):
        lightning_lab.node("bob")


def test_lnd_has_no_meaning_while_no_node_leads():
    with LightningLab(nodes=2) as lab:
        lab.node("lnd-2").pause()
        lab.node("lnd-1").kill()
        with pytest.raises(LabError, match="no node leads now"):
            lab.node("lnd")


def test_a_lab_needs_a_node():
    with pytest.raises(ValueError, match="at least 1"):
        LightningLab(nodes=0)


def test_lnd_is_still_the_old_leader_while_nobody_has_succeeded_it():
    with LightningLab("--ttl=2s", nodes=2) as lab:
        first = lab.wait_for_leader()
        lab.node("lnd-2" if first.name == "lnd-1" else "lnd-1").kill()
        first.pause()
        lightning._wait_until(60, lambda: lab.status()["leader"] is None)
        assert lab.status()["leader"] is None
        assert lab.node("lnd") == first
