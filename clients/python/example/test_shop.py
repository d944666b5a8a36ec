import pytest
from leaderlab.lightning import PaymentError
from shop import Shop


def test_a_paid_order_is_booked(lightning_lab):
    shop = Shop(lightning_lab.env)
    lightning_lab.pay(shop.checkout(2100))
    assert shop.revenue_msat() == 2_100_000


def test_a_new_customer_pays_too_late(lightning_lab):
    lab, shop = lightning_lab, Shop(lightning_lab.env)
    lab.add_peer("bob")
    lab.open_channel("bob", "lnd", 500_000)
    invoice = shop.checkout(2100)
    lab.time.pause()
    lab.advance(2 * 3600)
    with pytest.raises(PaymentError) as failure:
        lab.pay(invoice, from_="bob")
    assert failure.value.reason == "expired"


def test_the_shop_survives_faults(lightning_lab):
    lab, shop = lightning_lab, Shop(lightning_lab.env)

    def check(gain):
        assert shop.revenue_msat() == gain.gained_msat

    lab.sweep(lambda: lab.pay(shop.checkout(21)), check)
