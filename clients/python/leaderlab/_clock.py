"""The clock of a lab."""

from ._api import ApiClient, to_milliseconds

# The API advances the clock by at most one day per request.
_MAX_ADVANCE_MS = 86_400_000


class LabClock:
    """Controls the time of the lab's nodes. Your app's timers are not affected."""

    def __init__(self, api: ApiClient) -> None:
        self._api = api

    @property
    def mode(self) -> str:
        """The mode, such as "real" or "paused"."""
        return self._api._request("time")["mode"]

    @property
    def speed(self) -> float:
        """The speed as a multiple of real time. It is 0 while the clock is paused."""
        return self._api._request("time")["speed"]

    def set_speed(self, speed: float) -> None:
        """Set the speed, from 0 to 1000."""
        self._api._request("time", {"action": "speed", "speed": speed})

    def pause(self) -> None:
        """Stop the clock. The nodes still answer calls."""
        self._api._request("time", {"action": "pause"})

    def resume(self) -> None:
        """Let the clock run again."""
        self._api._request("time", {"action": "resume"})

    def step(self) -> None:
        """Advance a paused clock to the next event of the timeline, by at most two minutes."""
        self._api._request("time", {"action": "step"})

    def advance(self, seconds: float) -> None:
        """Advance a paused clock, and fire every timer that comes due."""
        remaining_ms = to_milliseconds(seconds)
        while remaining_ms is not None and remaining_ms > _MAX_ADVANCE_MS:
            self._api._request("time", {"action": "advance", "ms": _MAX_ADVANCE_MS})
            remaining_ms -= _MAX_ADVANCE_MS
        self._api._request("time", {"action": "advance", "ms": remaining_ms})
