"""The clock, the network, faults and reports, on one shared cluster."""

from pathlib import Path

import pytest
from leaderlab import LabError
from leaderlab.lightning import LightningLab, PaymentError


@pytest.fixture(scope="module")
def cluster():
    with LightningLab("--etcd-members=3", nodes=2) as started:
        yield started


def test_a_peer_has_its_own_credentials(cluster: LightningLab):
    alice = cluster.node("alice")
    assert alice.rest("/v1/getinfo")["identity_pubkey"] == alice.pubkey != cluster.node("lnd").pubkey
    assert (alice.state, alice.is_paused) == ("SERVER_ACTIVE", False)
    assert alice.grpc_host == cluster.status()["nodes"][2]["grpcHost"]
    assert alice.macaroon == Path(alice.macaroon_path).read_bytes().hex() != cluster.macaroon
    assert alice.cert == Path(alice.cert_path).read_text()
    assert cluster.cert == cluster.node("lnd").cert
    assert sorted(str(cluster.node(name).state) for name in ("lnd-1", "lnd-2")) == ["SERVER_ACTIVE", "WAITING_TO_START"]
    with pytest.raises(LabError, match="bitcoind is not an lnd node"):
        cluster.node("bitcoind").rest("/v1/getinfo")


def test_peers_and_channels_come_and_go(cluster: LightningLab):
    bob = cluster.add_peer("bob", alias="Bob", lnd_version="0.19", lnd_flags=["--accept-keysend"])
    point = cluster.open_channel("lnd", "bob", 100_000, pushed=30_000, private=True, base_fee_msat=0, fee_rate_ppm=250)["channelPoint"]
    [channel] = bob.rest("/v1/channels")["channels"]
    assert (channel["channel_point"], channel["local_balance"], channel["private"]) == (point, "30000", True)
    [fees] = [each for each in cluster.rest("/v1/fees")["channel_fees"] if each["channel_point"] == point]
    assert (fees["base_fee_msat"], fees["fee_per_mil"]) == ("0", "250")

    assert cluster.set_node("bob", alias="Robert", lnd_flags=[]) == bob
    details = cluster.status()["nodes"][-1]
    assert (details["alias"], details["version"][:4], details["flags"]) == ("Robert", "0.19", [])

    assert cluster.close_channel(point, force=True, by="bob", confirmed=False)["isForced"]
    [closing] = bob.rest("/v1/channels/pending")["waiting_close_channels"]
    assert "ChanStatusLocalCloseInitiator" in closing["channel"]["chan_status_flags"]
    pending = cluster.open_channel("bob", "alice", 50_000, confirmed=False)["channelPoint"]
    assert cluster.status()["channels"][-1]["status"] == "pending"
    [closed] = cluster.remove_peer("bob", force=True)["closedChannels"]
    assert (closed["channelPoint"], closed["isForced"]) == (pending, True)


def test_faults_are_listed_and_undone(cluster: LightningLab):
    fault = cluster.fault("latency", link="client:proxy", latency_ms=1, for_ms=600_000)
    cluster.node("lnd").override(block_height=7)
    assert cluster.rest("/v1/getinfo")["block_height"] == 7
    latency, override = cluster.faults()
    assert latency["id"] == fault["id"] and latency["hits"] > 0
    cluster.undo(fault)
    cluster.undo(fault)
    assert cluster.faults() == [override]
    cluster.heal()
    assert cluster.rest("/v1/getinfo")["block_height"] == cluster.status()["height"]


def test_failed_calls_are_selected(cluster: LightningLab):
    with pytest.raises(LabError):
        cluster.rest("/v1/invoices", {"value": -1})
    cluster.rest("/v1/invoices", {"value": 1})
    assert [call["request"] for call in cluster.calls("AddInvoice", failed=True)] == [{"value": "-1"}]


def test_a_paused_clock_expires_an_invoice_and_still_fails_over(cluster: LightningLab):
    invoice = cluster.rest("/v1/invoices", {"value": 1, "expiry": 25 * 3600})["payment_request"]
    cluster.time.set_speed(2)
    assert (cluster.time.mode, cluster.time.speed) == ("scaled", 2)
    cluster.time.set_speed(1)
    cluster.time.pause()
    cluster.advance(26 * 3600)
    with pytest.raises(PaymentError, match="expired"):
        cluster.pay(invoice)

    first = cluster.node("lnd")
    first.kill()
    last_event = cluster.timeline()[-1]
    cluster.time.step()
    assert cluster.timeline()[-1]["atMs"] > last_event["atMs"]
    assert cluster.wait_for_leader() != first
    assert (first.state, cluster.time.mode) == (None, "paused")
    cluster.time.resume()
    assert cluster.time.speed == 1
    assert cluster.invariants()["verdict"] == "pass"
    first.start()


def test_all_of_etcd_is_one_process(cluster: LightningLab):
    cluster.node("etcd").kill()
    assert not any(member["isRunning"] for member in cluster._request("snapshot")["members"])
    cluster.node("etcd").start()
    assert all(member["isRunning"] for member in cluster._request("snapshot")["members"])
