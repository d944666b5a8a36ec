"""The types of the JSON that a lab returns. Amounts are in satoshis unless their name ends in Msat."""

from typing import Any, Literal, NotRequired, TypedDict

# "from" is a keyword, so these two need the functional syntax.
Payment = TypedDict(
    "Payment",
    {
        "status": Literal["settled", "held", "released"],
        "paymentHash": str,
        "preimage": str | None,
        "satoshis": float,
        "feeMsat": int | None,
        "memo": str,
        "from": str | None,
        "to": str | None,
    },
)
Channel = TypedDict(
    "Channel",
    {
        "channelPoint": str,
        "status": Literal["pending", "open", "closing"],
        "from": str,
        "to": str,
        "capacity": int,
        "fromBalance": float,
        "toBalance": float,
        "inFlight": float,
    },
)


class Invoice(TypedDict):
    invoice: str
    paymentHash: str
    satoshis: float | None
    memo: str
    descriptionHash: str | None
    payee: str | None
    state: Literal["open", "held", "released", "settled", "canceled", "expired", "unknown"]


class CollectedInvoice(Invoice):
    collectedSatoshis: float


class InjectedFailure(TypedDict):
    code: str


class Block(TypedDict):
    height: int
    hash: str


class Transaction(TypedDict):
    txid: str


class FeeRate(TypedDict):
    satPerVbyte: int


class PeerStatus(TypedDict):
    name: str
    isRunning: bool


class OpenedChannel(TypedDict):
    channelPoint: str
    id: str


class ClosedChannel(TypedDict):
    channelPoint: str
    closingTxid: str
    isForced: bool


class RemovedPeer(TypedDict):
    name: str
    closedChannels: list[ClosedChannel]


class Fault(TypedDict):
    id: str
    spec: dict[str, Any]
    words: str
    remainingMs: float | None
    hits: NotRequired[int]  # Only from `faults`: how often it has had an effect.


class Points(TypedDict):
    passed: list[str]
    armed: str | None
    failedAt: str | None


class SweepReport(TypedDict):
    message: str
    played: list[str]
    unreached: list[str]
    late: list[str]


class StreamMessage(TypedDict):
    direction: Literal["request", "response"]
    unixMs: float
    message: dict[str, Any]


class Call(TypedDict):
    id: int
    node: str
    unixMs: float
    durationMs: float
    method: str
    transport: Literal["grpc", "rest"]
    status: str
    error: str | None
    request: dict[str, Any] | None
    response: dict[str, Any] | None
    responses: int
    isTruncated: bool
    notice: dict[str, str] | None
    failure: NotRequired[str]
    messages: NotRequired[list[StreamMessage]]
    droppedMessages: NotRequired[int]


class MissedEvent(TypedDict):
    kind: Literal["invoice", "payment", "deposit"]
    paymentHash: str
    state: Literal["held", "settled", "canceled", "failed", "confirmed"]
    unixMs: float
    message: str
    cause: str


class Invariants(TypedDict):
    verdict: Literal["pass", "fail", "inconclusive"]
    missing: list[str]
    invariants: list[dict[str, Any]]
    windows: list[dict[str, Any]]


class NodeDetails(TypedDict):
    name: str
    role: Literal["node", "peer"]
    state: str | None
    isPaused: bool
    pubkey: str | None
    alias: str
    version: str
    flags: list[str]
    grpcHost: str
    restUrl: str
    lndDir: str
    certPath: str
    macaroonPath: str
    logPath: str


class LabStatus(TypedDict):
    pid: int
    program: str
    unknowns: NotRequired[str]
    dir: str | None
    envPath: str
    height: int | None
    leader: str | None
    postgres: str | None
    nodes: list[NodeDetails]
    channels: list[Channel]
    pendingCloses: list[dict[str, Any]]
    releasedInvoices: list[dict[str, Any]]
    gainedMsat: int
    hints: list[str]
    missedEvents: list[MissedEvent]
    eventCounts: dict[str, int]
