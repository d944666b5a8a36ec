from leaderlab.lightning import LightningLab


def test_an_offer_is_paid() -> None:
    with LightningLab("--lnd-flag=--db.use-native-sql", "--lnd-flag=--protocol.bolt12-offers") as lab:
        terms = {"description": "tea", "amount_msat": 2000, "quantity_max": 5, "public_node_id": True}
        offer = lab.rest("/v2/invoices/createoffer", terms)["offer"]
        payment = lab.pay(offer, quantity=3, note="No sugar")
        invoice = lab.rest(f"/v1/invoice/{payment['paymentHash']}")
        assert (invoice["amt_paid_sat"], invoice["bolt12_detail"]["payer_note"]) == ("6", "No sugar")
