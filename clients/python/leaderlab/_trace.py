"""The evidence of a failed test. The lab writes both the summary and the file."""

import contextlib
import re
import unittest
from pathlib import Path

from . import LabError, UnsupportedError
from ._api import ApiClient

# The labs that have not been closed, oldest first.
running_labs: list[ApiClient] = []
# The files that were saved since the last `settle_traces`.
_saved_paths: list[str] = []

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
    return is_failure and not isinstance(error, (UnsupportedError, unittest.SkipTest)) and not re.search(r"\nTrace: (.* replay |not saved)", str(error))


def save_trace(lab: ApiClient, test_name: str) -> str:
    """Return the summary, which names the file. It never raises, because that would hide the failure."""
    try:
        report = lab._request("trace/save", {"name": test_name[:_MAX_NAME_LENGTH]})
    except (OSError, LabError) as error:
        return f"leaderlab got no trace: {error}"
    if report["path"]:
        _saved_paths.append(report["path"])
    return str(report["text"])


def settle_traces(*, has_failed: bool) -> None:
    """Delete the files of a test that has not failed after all, because it expected or caught the exception."""
    while _saved_paths:
        path = Path(_saved_paths.pop())
        if not has_failed:
            path.unlink(missing_ok=True)
