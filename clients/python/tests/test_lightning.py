import concurrent.futures

import pytest

from leaderlab import LabError
from leaderlab.lightning import LightningLab, PaymentError


def test_an_invoice_is_paid(lightning_lab):
    invoice = lightning_lab.rest("/v1/invoices", {"value": 2100})["payment_request"]
    payment = lightning_lab.pay(invoice, wait=True)
    assert [event["paymentHash"] for event in lightning_lab.missed_events()] == [payment["paymentHash"]]
    assert lightning_lab.rest(f"/v1/invoice/{payment['paymentHash']}")["state"] == "SETTLED"
    assert lightning_lab.missed_events() == []


@pytest.fixture(scope="module")
def shared():
    with LightningLab() as lab:
        yield lab


def app_pays(lab, invoice):
    body = {"payment_request": invoice["invoice"], "timeout_seconds": 60}
    return lab.rest("/v2/router/send", body)["result"]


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
