"""The operations on a lab's chain."""

from collections.abc import Iterable
from typing import Literal

from ._api import ApiClient
from .replies import Block, FeeRate, Transaction


class ChainOperations(ApiClient):
    """Acts as the miners, and as those who pay your app on chain."""

    def mine(self, blocks: int = 1, *, address: str | None = None, exclude: list[str] | None = None) -> Block:
        """Mine blocks, and return the last. `address` gets the rewards, and the txids in `exclude` stay unconfirmed."""
        return self._request("chain/mine", {"blocks": blocks, "address": address, "exclude": exclude})

    def fund(self, to: str, satoshis: int, *, confirmed: bool = True, outputs: Iterable[tuple[str, int]] = ()) -> Transaction:
        """Send coins to a node ("lnd" is yours) or an address, and mine a block unless `confirmed` is false.

        The same transaction also pays `outputs`, which are pairs of a node or an address, and satoshis.
        """
        others = [{"to": payee, "satoshis": amount} for payee, amount in outputs]
        return self._request("chain/fund", {"to": to, "satoshis": satoshis, "confirmed": confirmed, "outputs": others or None})

    def replace_transaction(self, txid: str, how: Literal["bump", "redirect"] = "bump") -> Transaction:
        """Replace an unconfirmed deposit, with a higher fee or by paying its sender instead."""
        return self._request("chain/replace", {"txid": txid, "how": how})

    def reorg(self, depth: int = 1, outcome: Literal["reconfirm", "unconfirm", "drop"] = "reconfirm") -> Block:
        """Replace the last `depth` blocks by `depth + 1` others, and return the new tip.

        Their transactions confirm again, return to the mempool, or are double-spent.
        """
        return self._request("chain/reorg", {"depth": depth, "outcome": outcome})

    def set_fee_rate(self, sat_per_vbyte: int) -> FeeRate:
        """Set the fee rate that the chain estimates."""
        return self._request("chain/fee-rate", {"satPerVbyte": sat_per_vbyte})
