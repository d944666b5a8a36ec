"""Requests to a lab's HTTP API, and to a node's REST API."""

import json
import re
import ssl
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Mapping
from typing import Any

from . import LabError, UnsupportedError, _opener

# The lab ends its own waits sooner, and says why.
_TIMEOUT_SECONDS = 600


class PaymentError(LabError):
    """A payment failed. `reason` is its actual cause, such as "expired", and `code` is lnd's failure reason or None."""

    def __init__(self, message: str, reason: str, code: str | None) -> None:
        super().__init__(message)
        self.reason = reason
        self.code = code


class ApiClient:
    """The base of each group of operations. `control` is the URL of the lab's HTTP API."""

    control: str

    def _request(self, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """GET, or POST if there is a body. Fields that are None are left out."""
        return self._send("GET", path, None) if body is None else self._send("POST", path, without_none(body))

    def _send(self, method: str, path: str, body: Mapping[str, Any] | None, *, missing_ok: bool = False) -> Any:
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.control}/api/{path}", data, {"Content-Type": "application/json"}, method=method)
        try:
            with _opener.open(request, timeout=_TIMEOUT_SECONDS) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            with error:
                reply = json.load(error)
            if missing_ok and error.code == 404:
                return None
        raise to_error(reply)


def call_rest(url: str, cert_path: str, macaroon: str, body: Mapping[str, Any] | None) -> Any:
    """Call lnd's REST API, and return the last message."""
    tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=cert_path))
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), tls)
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Grpc-Metadata-macaroon": macaroon})
    try:
        with opener.open(request, timeout=120) as response:
            return json.loads(response.read().strip().splitlines()[-1])
    except urllib.error.HTTPError as error:
        raise LabError(error.read().decode(errors="replace")) from None


def to_error(reply: Any) -> LabError:
    """Convert an error of the HTTP API or of a command."""
    if reply.get("code") == UnsupportedError.code:
        return UnsupportedError(reply["error"])
    if "reason" in reply:
        return PaymentError(reply["error"], reply["reason"], reply["code"])
    return LabError(reply["error"])


def quote(name: str) -> str:
    return urllib.parse.quote(name, safe="")


def to_milliseconds(seconds: float | None) -> int | None:
    if seconds is None:
        return None
    if not isinstance(seconds, (int, float)):
        raise TypeError(f"a duration must be a number of seconds, not {seconds!r}")
    return round(seconds * 1000)


def to_camel_case(fields: Mapping[str, object]) -> dict[str, object]:
    return {re.sub(r"_([a-z])", lambda found: found[1].upper(), name): value for name, value in fields.items()}


def without_none(fields: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}
