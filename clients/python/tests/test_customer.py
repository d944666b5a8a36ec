import base64
import hashlib
import http.server
import json
import threading
import urllib.parse

import pytest

from leaderlab import LabError
from leaderlab.lightning import LightningLab, PaymentError

METADATA = json.dumps([["text/plain", "Tea"], ["text/identifier", "shop@localhost"]])
METADATA_HASH = hashlib.sha256(METADATA.encode())


@pytest.fixture(scope="module")
def lab():
    with LightningLab("--accept-keysend", "--lnd-flag=--keysend-hold-time=1h") as lab:
        yield lab


def app_pays(lab, invoice):
    body = {"payment_request": invoice, "timeout_seconds": 60, "fee_limit_sat": 10}
    return lab.rest("/v2/router/send", body)["result"]


@pytest.fixture(scope="module")
def host(lab):
    """Serve a Lightning address, and a withdrawal at /withdraw."""

    def answer(path, query):
        if path == "/invoice":
            body = {"value_msat": query["amount"], "description_hash": base64.b64encode(METADATA_HASH.digest()).decode()}
            return {"pr": lab.rest("/v1/invoices", body)["payment_request"]}
        if path == "/payout":
            payment = app_pays(lab, query["pr"])
            return {"status": "OK"} if payment["status"] == "SUCCEEDED" else {"status": "ERROR", "reason": "no route"}
        if path == "/withdraw":
            limits = {"minWithdrawable": 1000, "maxWithdrawable": 9000}
            return {"tag": "withdrawRequest", "callback": f"http://{host}/payout", "k1": "k", **limits}
        return {"tag": "payRequest", "callback": f"http://{host}/invoice", "metadata": METADATA, "minSendable": 1000, "maxSendable": 9000}

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            path, _, query = self.path.partition("?")
            reply = answer(path, dict(urllib.parse.parse_qsl(query)))
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(reply).encode())

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        host = f"127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield host
        server.shutdown()


def test_an_invoice_has_a_fee_and_a_hash(lab):
    created = lab.create_invoice(amount_msat=1500, routing_fee_msat=2500, description_hash=METADATA_HASH.hexdigest())
    assert created["descriptionHash"] == METADATA_HASH.hexdigest()
    payment = app_pays(lab, created["invoice"])
    assert (payment["value_msat"], payment["fee_msat"]) == ("1500", "2500")


def test_a_keysend_is_held_and_settled(lab):
    payment = lab.pay("lnd", amount_msat=1500, custom_records={696969: "a", 696970: b"\x00\xff"})
    assert payment["status"] == "held"
    lab.settle_invoice(payment["paymentHash"])
    invoice = lab.rest(f"/v1/invoice/{payment['paymentHash']}")
    records = invoice["htlcs"][0]["custom_records"]
    assert (invoice["state"], records["696969"], records["696970"]) == ("SETTLED", "YQ==", "AP8=")


def test_a_lightning_address_is_paid(lab, host):
    payment = lab.pay(f"shop@{host}", amount_msat=1500, from_="alice", wait=True)
    assert (payment["status"], payment["satoshis"], payment["memo"]) == ("settled", 1.5, "Tea")
    with pytest.raises(PaymentError) as failure:
        lab.pay(f"shop@{host}", satoshis=10)
    assert failure.value.reason == "amount_too_high"


def test_a_withdrawal_is_redeemed(lab, host):
    lnurl = f"lnurlw://{host}/withdraw"
    invoice = lab.redeem(lnurl, memo="--tea", expiry_seconds=600)
    assert (invoice["state"], invoice["satoshis"], invoice["memo"]) == ("settled", 9, "--tea")
    with pytest.raises(PaymentError, match="no route"):
        lab.redeem(lnurl, 2, routing_fee_sat=11)
    with pytest.raises(LabError, match="use pay"):
        lab.redeem(f"shop@{host}")


def test_bad_arguments_of_a_withdrawal_are_refused(lab, host):
    for lnurl in (None, ""):
        with pytest.raises(LabError, match="expected an LNURL"):
            lab.redeem(lnurl)
    with pytest.raises(LabError, match="null byte"):
        lab.redeem(f"lnurlw://{host}/withdraw", memo="a\0b")
