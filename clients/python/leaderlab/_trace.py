"""The evidence of a failed test. The lab writes both the summary and the file."""

import contextlib
import unittest

from . import LabError, UnsupportedError
from ._api import ApiClient

# The labs that have not been closed, oldest first.
running_labs: list[ApiClient] = []

_MAX_NAME_LENGTH = 1000


def start_test() -> None:
    """Keep what earlier tests did with a shared lab out of this test's summary."""
    for lab in running_labs:
        with contextlib.suppress(OSError, LabError):
            lab._request("trace/mark", {})


def needs_trace(error: BaseException) -> bool:
    """Whether an exception fails a test, and does not name a trace already, as that of a sweep does."""
    # pytest.fail raises no Exception, and neither does a skip or Ctrl-C.
    is_failure = isinstance(error, Exception) or type(error).__name__ == "Failed"
    return is_failure and not isinstance(error, (UnsupportedError, unittest.SkipTest)) and "\nTrace: " not in str(error)


def save_trace(lab: ApiClient, test_name: str) -> str:
    """Return the summary, which names the file. It never raises, because that would hide the failure."""
    try:
        return str(lab._request("trace/save", {"name": test_name[:_MAX_NAME_LENGTH]})["text"])
    except (OSError, LabError) as error:
        return f"leaderlab got no trace from the lab: {error}"
