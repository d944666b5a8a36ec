"""Decides from recorded events whether two copies worked at once."""

from typing import NamedTuple

# Shorter overlaps are ignored. During a handover two copies print almost together, and their pipes can be read in either order.
MIN_OVERLAP_SECONDS = 0.05
# The time that a copy gets after SIGCONT to notice that its lease has expired.
WAKE_GRACE_SECONDS = 0.3


class InconclusiveError(AssertionError):
    """The test could not have shown an overlap. The message names the missing evidence."""


class Event(NamedTuple):
    at: float
    kind: str  # "line", "frozen", "woken", "half_opened" or "exited"
    line: str = ""


class History(NamedTuple):
    """Everything that a test has done so far."""

    now: float
    events: dict[str, list[Event]]  # By the name of the copy.
    cut_links: list[str]
    used_links: set[str]


class Rules(NamedTuple):
    """The settings of a lab that affect its verdict."""

    has_backend: bool = False
    ttl: float = 3
    allow_freeze_overlap: bool = False


class _Span(NamedTuple):
    start: float
    end: float
    name: str
    claimed_at: float  # When the copy said that it works, which can be before a freeze.


def judge(history: History, begins: str, ends: str, rules: Rules = Rules()) -> str:
    """Return what the test exercised. Raise AssertionError on an overlap, or InconclusiveError."""
    __tracebackhide__ = True
    spans = []
    contenders = 0
    for name, events in history.events.items():
        copy_spans = _find_work_spans(name, events, begins, ends, history.now)
        is_running = all(event.kind != "exited" for event in events)
        contenders += bool(is_running or copy_spans or name in history.used_links)
        spans += copy_spans
    spans.sort()
    overlaps = []
    accepted = 0
    earlier: list[_Span] = []
    for span in spans:
        earlier = [other for other in earlier if other.end > span.start]
        for other in earlier:
            seconds = min(span.end, other.end) - span.start
            if seconds < MIN_OVERLAP_SECONDS:
                continue
            if any(_is_accepted(history, rules, work, span.start) for work in (span, other)):
                accepted += 1
            else:
                overlaps.append(f"{' and '.join(sorted([span.name, other.name]))} worked at once, for {seconds:.2f} s")
        earlier.append(span)
    if overlaps:
        raise AssertionError("\n".join(overlaps))
    missing = []
    if not spans:
        missing.append(f"no copy has ever worked: none printed {begins!r}. Pass the markers that the program prints.")
    if contenders < 2:
        missing.append("fewer than two copies took part. Run another one, and check that it stays up.")
    server, address = ("the backend", "LAB_BACKEND or {backend}") if rules.has_backend else ("etcd", "ETCD_ENDPOINTS")
    for name in sorted(set(history.cut_links) - history.used_links):
        missing.append(
            f"{name} never used its link to {server}, so cutting it had no effect. It must connect to {address}."
        )
    if rules.has_backend:
        for name in sorted({span.name for span in spans} - history.used_links - set(history.cut_links)):
            missing.append(f"{name} worked without ever using its link to {server}. It must connect to {address}.")
    if missing:
        raise InconclusiveError("\n".join(f"inconclusive: {reason}" for reason in missing))
    handovers = sum(first.name != second.name for first, second in zip(spans, spans[1:]))
    summary = f"copies: {contenders}, partitions: {len(history.cut_links)}, handovers: {handovers}"
    return f"{summary}, accepted overlaps: {accepted}" if accepted else summary


def _is_accepted(history: History, rules: Rules, work: _Span, overlap_start: float) -> bool:
    """Whether the work ended within the TTL after its copy lost the lock without notice. Only fencing prevents that."""
    applies = {"half_opened": rules.has_backend, "woken": rules.allow_freeze_overlap}
    return work.end < history.now and any(
        applies.get(kind) and work.claimed_at <= at <= overlap_start and work.end - at <= rules.ttl
        for at, kind, _ in history.events[work.name]
    )


def _find_work_spans(name: str, events: list[Event], begins: str, ends: str, now: float) -> list[_Span]:
    spans = []
    since: float | None = None
    # Work before this time does not count. It is infinite while the copy is frozen.
    awake_at = float("-inf")
    for at, kind, line in [*events, Event(now, "exited")]:
        stops = kind == "line" and ends != "" and ends in line
        if (stops or kind in ("frozen", "exited")) and since is not None and at >= max(since, awake_at):
            spans.append(_Span(max(since, awake_at), at, name, since))
        if kind == "exited":
            break
        if stops:
            since = None
        elif kind == "frozen":
            awake_at = float("inf")
        elif kind == "woken" and awake_at == float("inf"):
            awake_at = at + WAKE_GRACE_SECONDS
        elif kind == "line" and since is None and begins in line:
            since = at
    return spans
