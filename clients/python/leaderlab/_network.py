"""The nodes, peers and channels of a lab."""

from collections.abc import Sequence

from ._api import ApiClient, quote, without_none
from ._node import LabNode
from .replies import ClosedChannel, OpenedChannel, PeerStatus, RemovedPeer


class NetworkOperations(ApiClient):
    """Finds and changes nodes, peers and channels."""

    def node(self, name: str) -> LabNode:
        """Return an instance of your node, such as "lnd-2", or a peer, such as "alice".

        "lnd" is the instance that leads at the time of this call. While none of several leads, that raises LabError.
        "bitcoind", "postgres", "etcd" and "etcd-2" are the lab's servers, which have no state or credentials.
        """
        return LabNode(self._request(f"nodes/{quote(name)}")["name"], self)

    def wait_for_leader(self) -> LabNode:
        """Wait until a leader serves and the proxy routes to it, and return that node.

        After a kill or pause, that is the successor. A paused clock advances meanwhile. Raise LabError 30 seconds after the TTL.
        """
        return LabNode(self._request("lab/wait-for-leader", {})["name"], self)

    def add_peer(
        self, name: str, *, alias: str | None = None, lnd_version: str | None = None, lnd_flags: Sequence[str] | None = None
    ) -> LabNode:
        """Start a new peer with 1 BTC and no channel."""
        body = {"name": name, "alias": alias, "version": lnd_version, "flags": lnd_flags}
        return LabNode(self._request("peers", body)["name"], self)

    def set_node(
        self, name: str, *, alias: str | None = None, lnd_version: str | None = None, lnd_flags: Sequence[str] | None = None
    ) -> LabNode:
        """Restart a node or peer with other settings. One that is left out stays as it is, and an empty one is reset."""
        body = without_none({"alias": alias, "version": lnd_version, "flags": lnd_flags})
        return LabNode(self._send("PATCH", f"nodes/{quote(name)}", body)["name"], self)

    def remove_peer(self, name: str, *, force: bool = False) -> RemovedPeer:
        """Close a peer's channels, and remove it. With `force`, it force closes them."""
        return self._send("DELETE", f"peers/{quote(name)}", {"force": force})

    def stop_peer(self, name: str) -> PeerStatus:
        """Take a peer offline."""
        return self._request(f"peers/{quote(name)}/stop", {})

    def start_peer(self, name: str) -> PeerStatus:
        """Start a stopped peer."""
        return self._request(f"peers/{quote(name)}/start", {})

    def open_channel(
        self,
        from_: str,
        to: str,
        capacity: int,
        *,
        pushed: int = 0,
        private: bool = False,
        base_fee_msat: int | None = None,
        fee_rate_ppm: int | None = None,
        confirmed: bool = True,
    ) -> OpenedChannel:
        """Fund `from_`, open a channel, and mine the blocks that confirm it, unless `confirmed` is false.

        `pushed` satoshis start on the other side. The fees are what `from_` charges to forward a payment to `to`.
        """
        order = {"from": from_, "to": to, "capacity": capacity, "pushed": pushed, "private": private, "confirmed": confirmed}
        return self._request("channels", {**order, "baseFeeMsat": base_fee_msat, "feeRatePpm": fee_rate_ppm})

    def close_channel(self, channel_point: str, *, force: bool = False, by: str | None = None, confirmed: bool = True) -> ClosedChannel:
        """Close a channel, and mine the blocks that confirm that. The side `by` closes it, by default the funder if it is online."""
        return self._send("DELETE", f"channels/{quote(channel_point)}", {"force": force, "by": by, "confirmed": confirmed})
