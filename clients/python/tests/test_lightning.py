import concurrent.futures

import pytest

from leaderlab import InconclusiveError, LabError
from leaderlab.lightning import LightningLab, PaymentError


def test_an_invoice_is_paid(lightning_lab):
    invoice = lightning_lab.rest("/v1/invoices", {"value": 2100})["payment_request"]
    with pytest.raises(InconclusiveError, match="no change"):
        lightning_lab.assert_no_missed_events()
    payment = lightning_lab.pay(invoice, wait=True)
    with pytest.raises(AssertionError, match="never told"):
        lightning_lab.assert_no_missed_events()
    assert [event["paymentHash"] for event in lightning_lab.missed_events()] == [payment["paymentHash"]]
    assert lightning_lab.rest(f"/v1/invoice/{payment['paymentHash']}")["state"] == "SETTLED"
    assert lightning_lab.missed_events() == []
    assert "Judged 1 change" in lightning_lab.assert_no_missed_events()


def test_a_reply_is_withheld(lightning_lab):
    node = lightning_lab.node("lnd")
    invoice = lightning_lab.create_invoice(500, outcome="hold")
    node.withhold_replies("SendPaymentV2")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        withheld = pool.submit(app_pays, lightning_lab, invoice)
        lightning_lab.settle_invoice(invoice["invoice"])
        node.withhold_replies(None)
        app_pays(lightning_lab, lightning_lab.create_invoice(500))
        node.kill()
        assert isinstance(withheld.exception(), OSError)


@pytest.fixture(scope="module")
def shared():
    with LightningLab() as lab:
        yield lab


def app_pays(lab, invoice):
    body = {"payment_request": invoice["invoice"], "timeout_seconds": 60}
    return lab.rest("/v2/router/send", body)["result"]


def test_a_released_payment_is_collected_in_part(shared):
    invoice = shared.rest("/v1/invoices", {"value": 1000})["payment_request"]
    assert shared.pay(invoice, collect=False)["status"] == "released"
    collected = shared.collect_payment(invoice, "part")
    assert (collected["state"], collected["collectedSatoshis"]) == ("canceled", 750)


def test_a_failure_has_its_reason(shared):
    invoice = shared.rest("/v1/invoices", {"value": 1})["payment_request"]
    assert shared.expire_invoice(invoice)["state"] == "expired"
    with pytest.raises(PaymentError) as failure:
        shared.pay(invoice, from_="alice")
    assert failure.value.reason == "expired"
    assert shared.calls("AddInvoice", limit=1)[0]["request"] == {"value": "1"}


def test_the_apps_payments_fail_or_are_held(shared):
    invoice = shared.create_invoice(500, outcome="hold", memo="tea", expiry_seconds=3600)
    shared.fail_next_payment("timeout")
    assert app_pays(shared, invoice)["failure_reason"] == "FAILURE_REASON_TIMEOUT"
    with concurrent.futures.ThreadPoolExecutor() as pool:
        paying = pool.submit(app_pays, shared, invoice)
        shared.settle_invoice(invoice["invoice"])
        assert paying.result()["status"] == "SUCCEEDED"
    assert shared.lookup_invoice(invoice["invoice"])["state"] == "settled"
    assert shared.cancel_invoice(shared.create_invoice()["invoice"])["state"] == "canceled"


def test_a_deposit_is_replaced_held_back_and_undone(shared):
    def confirmed():
        return int(shared.rest("/v1/balance/blockchain")["confirmed_balance"])

    before = confirmed()
    deposit = shared.fund("lnd", 1000, confirmed=False, outputs=[("lnd", 2000)])
    shared.mine(exclude=[shared.replace_transaction(deposit["txid"])["txid"]])
    assert confirmed() == before
    height = shared.mine()["height"]
    assert confirmed() == before + 3000
    assert shared.reorg(1, "drop")["height"] == height + 1
    assert confirmed() == before


def test_the_chain_and_the_peer_are_controlled(shared):
    height = shared.mine()["height"]
    shared.fund("lnd", 50_000, confirmed=False)
    assert shared.rest("/v1/balance/blockchain")["unconfirmed_balance"] == "50000"
    assert shared.mine(2)["height"] == height + 2
    assert shared.set_fee_rate(10) == {"satPerVbyte": 10}
    assert shared.stop_peer("alice") == {"name": "alice", "isRunning": False}
    with pytest.raises(LabError, match="alice is offline"):
        shared.create_invoice(1)
    assert shared.start_peer("alice")["isRunning"]


def test_a_bad_flag_is_reported():
    with pytest.raises(LabError, match="--no-such-flag"):
        LightningLab("--no-such-flag")


def test_a_password_is_read_as_a_shell_reads_it():
    password = "it's$\\`\""
    with LightningLab(f"--bitcoind-auth=user:{password}") as lab:
        assert lab.env["BITCOIND_RPC_PASSWORD"] == password
