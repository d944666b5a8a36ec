"""What has happened in a lab."""

import urllib.parse
from typing import Any

from ._api import ApiClient, without_none
from ._verdict import InconclusiveError
from .replies import Call, Invariants, LabStatus, MissedEvent


class ReportOperations(ApiClient):
    """Reads the lab's state and history, and changes nothing."""

    def status(self) -> LabStatus:
        """Return the nodes, the leader, the channels, the block height, and what your node has gained."""
        return self._request("lab")

    def gained_msat(self) -> int:
        """Return what your node has gained in its channels and on chain since the lab started, after fees."""
        return int(self.status()["gainedMsat"])

    def timeline(self) -> list[dict[str, Any]]:
        """Return the latest 10,000 events, oldest first. Each has a "seq", an "atMs" and a "kind"."""
        return self._request("timeline")

    def invariants(self) -> Invariants:
        """Return the verdict on a cluster's invariants, and its periods of split brain or downtime."""
        return self._request("invariants")

    def calls(self, method: str | None = None, *, node: str | None = None, failed: bool = False, limit: int | None = None) -> list[Call]:
        """Return your app's latest RPC calls, 100 by default, oldest first. With `failed`, only failed calls and payments."""
        fields = {"method": method, "node": node, "failed": "true" if failed else None, "limit": limit}
        return self._request(f"calls?{urllib.parse.urlencode(without_none(fields))}")

    def missed_events(self) -> list[MissedEvent]:
        """Return the changes of your app's invoices, payments and deposits that were never sent to it, once it has had time to catch up."""
        return self._request("missed-events")

    def assert_no_missed_events(self) -> str:
        """Wait for your app to catch up, like `status --strict`, and return a summary of what was judged.

        Raise AssertionError if it missed a change, and InconclusiveError if there was none to judge.
        """
        verdict = self._request("missed-events/verdict")
        message: str = verdict["message"]
        if verdict["status"] == "pass":
            return message
        raise AssertionError(message) if verdict["status"] == "fail" else InconclusiveError(message)
