"""Payments and invoices, and the commands that contact an LNURL, which the lab's API never does."""

import json
import subprocess
from collections.abc import Mapping
from typing import Any

from . import LabError, _leaderlab_command
from ._api import ApiClient, PaymentError, to_error
from .replies import CollectedInvoice, InjectedFailure, Invoice, Payment

# Longer than two requests to the app and a payment that waits for a failover.
_COMMAND_TIMEOUT_SECONDS = 240


class PaymentOperations(ApiClient):
    """Acts as your app's customers and suppliers."""

    def pay(
        self,
        invoice: str,
        *,
        from_: str | None = None,
        satoshis: int | None = None,
        amount_msat: int | None = None,
        custom_records: Mapping[int, str | bytes] | None = None,
        quantity: int | None = None,
        note: str | None = None,
        wait: bool = False,
        collect: bool = True,
    ) -> Payment:
        """Pay as your app's customer, and return when the payment is settled or held. Raise PaymentError if it fails.

        `invoice` may also be an LNURL, a Lightning address, or a BOLT 12 offer, which takes a `quantity` and a `note`.
        For a keysend, it is a node's name or public key, and `custom_records` has text or bytes by type. With wait,
        pay as soon as your node serves. With collect=False, the invoice stays released until `collect_payment`, which
        needs lnd 0.22.
        """
        records = None if custom_records is None else {key: encode_record(value) for key, value in custom_records.items()}
        body = {"invoice": invoice, "from": from_, "satoshis": satoshis, "amountMsat": amount_msat, "wait": wait or None}
        body |= {"quantity": quantity, "note": note}
        try:
            return self._request("invoices/pay", {**body, "customRecords": records, "collect": collect})
        except PaymentError as error:
            if error.reason != "lnurl_unsupported":
                raise
        flags = {"from": from_, "wait": wait, "no-collect": not collect}
        return run_command(self.control, "pay", [invoice, format_amount(satoshis, amount_msat)], flags)

    def collect_payment(self, invoice: str, outcome: str = "all") -> CollectedInvoice:
        """End a payment that was kept released. The payee collects "all" of it, a "part" or "none".

        Return the final invoice, with its "collectedSatoshis".
        """
        return self._request("invoices/collect", {"invoice": invoice, "outcome": outcome})

    def create_invoice(
        self,
        satoshis: int | None = None,
        *,
        amount_msat: int | None = None,
        routing_fee_sat: int | None = None,
        routing_fee_msat: int | None = None,
        memo: str | None = None,
        description_hash: str | None = None,
        outcome: str = "settle",
        payee: str | None = None,
        expiry_seconds: int | None = None,
    ) -> Invoice:
        """Create an invoice for your app to pay. The outcome is "settle", "hold" or "fail", and the hash is in hex."""
        amounts = {"satoshis": satoshis, "amountMsat": amount_msat, "routingFeeSat": routing_fee_sat, "routingFeeMsat": routing_fee_msat}
        terms = {"memo": memo, "descriptionHash": description_hash, "outcome": outcome, "payee": payee, "expirySeconds": expiry_seconds}
        return self._request("invoices", {**amounts, **terms})

    def redeem(
        self,
        lnurl: str,
        satoshis: int | None = None,
        *,
        amount_msat: int | None = None,
        routing_fee_sat: int | None = None,
        routing_fee_msat: int | None = None,
        memo: str | None = None,
        description_hash: str | None = None,
        outcome: str = "settle",
        payee: str | None = None,
        expiry_seconds: int | None = None,
    ) -> Invoice:
        """Redeem an LNURL-withdraw, by default for its maximum, and return the invoice once your app has paid it.

        The options are those of `create_invoice`. Raise PaymentError if your app refuses, breaks the protocol or does not pay.
        """
        # Without its flag, the command would only create an invoice, so None must not leave it out.
        flags = {"redeem": lnurl or "", "memo": memo, "description-hash": description_hash, "outcome": outcome, "payee": payee}
        flags["routing-fee"] = format_amount(routing_fee_sat, routing_fee_msat)
        flags["expiry"] = None if expiry_seconds is None else f"{expiry_seconds}s"
        return run_command(self.control, "create-invoice", [format_amount(satoshis, amount_msat)], flags)

    def lookup_invoice(self, invoice: str) -> Invoice:
        """Decode an invoice, and ask its payee for its state."""
        return self._request("invoices/lookup", {"invoice": invoice})

    def settle_invoice(self, invoice: str) -> Invoice:
        """Settle an invoice with the outcome "hold", once its payment has arrived."""
        return self._request("invoices/settle", {"invoice": invoice})

    def cancel_invoice(self, invoice: str) -> Invoice:
        """Cancel an open or held invoice."""
        return self._request("invoices/cancel", {"invoice": invoice})

    def expire_invoice(self, invoice: str) -> Invoice:
        """Make an open invoice expire now, without moving any clock."""
        return self._request("invoices/expire", {"invoice": invoice})

    def fail_next_payment(self, reason: str = "no_route") -> InjectedFailure:
        """Make the next payment fail, whichever node sends it.

        With "stuck", it stays in flight until settle_invoice or cancel_invoice.
        """
        return self._request("payments/fail-next", {"reason": reason})


def encode_record(value: str | bytes) -> object:
    return {"hex": value.hex()} if isinstance(value, (bytes, bytearray)) else value


def format_amount(satoshis: int | None, msat: int | None) -> str | None:
    if satoshis is not None and msat is not None:
        raise LabError("pass an amount either in satoshis or in millisatoshis, not both")
    if msat is not None:
        return f"{msat}msat"
    return None if satoshis is None else str(satoshis)


def run_command(api: str, name: str, args: list[str | None], flags: Mapping[str, object]) -> Any:
    """Run a command on a lab, and return its JSON. Arguments and flags that are None are left out."""
    words = [*_leaderlab_command(), name, f"--api={api}", "--json"]
    words += [f"--{flag}" if value is True else f"--{flag}={value}" for flag, value in flags.items() if value not in (None, False)]
    words += ["--", *(arg for arg in args if arg is not None)]
    try:
        result = subprocess.run(words, check=False, stdin=subprocess.DEVNULL, capture_output=True, timeout=_COMMAND_TIMEOUT_SECONDS)
    except subprocess.TimeoutExpired:
        raise LabError(f"leaderlab {name} did not finish in {_COMMAND_TIMEOUT_SECONDS} s") from None
    except (OSError, ValueError) as error:
        raise LabError(f"leaderlab {name} could not be started: {error}") from None
    try:
        reply = json.loads(result.stdout)
    except ValueError:
        raise LabError(f"leaderlab {name} failed: {result.stderr.decode(errors='replace')}") from None
    if result.returncode != 0:
        raise to_error(reply)
    return reply
