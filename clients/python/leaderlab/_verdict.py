"""Decides from recorded events whether two copies worked at once."""

from __future__ import annotations

from typing import NamedTuple

# Shorter overlaps are ignored. During a handover two copies print almost together, and their pipes can be read in either order.
MIN_OVERLAP_SECONDS = 0.05
# The time that a copy gets after SIGCONT to notice that its lease has expired.
WAKE_GRACE_SECONDS = 0.3


class InconclusiveError(AssertionError):
    """The test could not have shown an overlap. The message names the missing evidence."""


class Event(NamedTuple):
    at: float
    kind: str  # "line", "frozen", "woken" or "exited"
    line: str = ""


class History(NamedTuple):
    """Everything that a test has done so far."""

    now: float
    events: dict[str, list[Event]]  # By the name of the copy.
    cut_links: list[str]
    used_links: set[str]


def judge(history: History, begins: str, ends: str) -> str:
    """Return what the test exercised. Raise AssertionError on an overlap, or InconclusiveError."""
    __tracebackhide__ = True
    spans = []
    contenders = 0
    for name, events in history.events.items():
        copy_spans = [(start, end, name) for start, end in _find_work_spans(events, begins, ends, history.now)]
        is_running = all(event.kind != "exited" for event in events)
        contenders += bool(is_running or copy_spans or name in history.used_links)
        spans += copy_spans
    spans.sort()
    overlaps = []
    earlier: list[tuple[float, str]] = []
    for start, end, name in spans:
        earlier = [span for span in earlier if span[0] > start]
        for other_end, other in earlier:
            seconds = min(end, other_end) - start
            if seconds >= MIN_OVERLAP_SECONDS:
                overlaps.append(f"{' and '.join(sorted([name, other]))} worked at once, for {seconds:.2f} s")
        earlier.append((end, name))
    if overlaps:
        raise AssertionError("\n".join(overlaps))
    missing = []
    if not spans:
        missing.append(f"no copy has ever worked: none printed {begins!r}. Pass the markers that the program prints.")
    if contenders < 2:
        missing.append("fewer than two copies took part. Run another one, and check that it stays up.")
    for name in sorted(set(history.cut_links) - history.used_links):
        missing.append(
            f"{name} never used its link to etcd, so cutting it had no effect. It must connect to ETCD_ENDPOINTS."
        )
    if missing:
        raise InconclusiveError("\n".join(f"inconclusive: {reason}" for reason in missing))
    handovers = sum(first[2] != second[2] for first, second in zip(spans, spans[1:]))
    return f"copies: {contenders}, partitions: {len(history.cut_links)}, handovers: {handovers}"


def _find_work_spans(events: list[Event], begins: str, ends: str, now: float) -> list[tuple[float, float]]:
    spans = []
    since: float | None = None
    # Work before this time does not count. It is infinite while the copy is frozen.
    awake_at = float("-inf")
    for at, kind, line in [*events, Event(now, "exited")]:
        stops = kind == "line" and ends != "" and ends in line
        if (stops or kind in ("frozen", "exited")) and since is not None and at >= max(since, awake_at):
            spans.append((max(since, awake_at), at))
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
