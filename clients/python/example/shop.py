"""A small shop, which sells for Lightning payments through lnd's REST API."""

import base64
import json
import ssl
import urllib.request
from collections.abc import Mapping
from typing import Any


class Shop:
    def __init__(self, env: Mapping[str, str]) -> None:
        self._url = env["LND_REST_URL"]
        self._headers = {"Grpc-Metadata-macaroon": env["LND_MACAROON_HEX"]}
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=env["LND_CERT_PATH"]))
        self._opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), tls)
        self._payment_hashes: list[str] = []

    def checkout(self, satoshis: int) -> str:
        """Return an invoice that is valid for an hour."""
        invoice = self._call("/v1/invoices", {"value": satoshis, "expiry": 3600})
        self._payment_hashes.append(base64.b64decode(invoice["r_hash"]).hex())
        return invoice["payment_request"]

    def revenue_msat(self) -> int:
        """Return what the node has collected for the shop's invoices."""
        invoices = [self._call(f"/v1/invoice/{payment_hash}") for payment_hash in self._payment_hashes]
        return sum(int(htlc["amt_msat"]) for invoice in invoices for htlc in invoice["htlcs"] if htlc["state"] == "SETTLED")

    def _call(self, path: str, body: object = None) -> Any:
        data = None if body is None else json.dumps(body).encode()
        with self._opener.open(urllib.request.Request(self._url + path, data, self._headers), timeout=10) as response:
            return json.load(response)
