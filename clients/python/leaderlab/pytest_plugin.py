"""The `lab` and `lightning_lab` fixtures for pytest, the trace of a failure, and a skip for what real lnd cannot do."""

from collections.abc import Generator, Iterator

import pytest

from leaderlab import Lab, UnsupportedError
from leaderlab._trace import needs_trace, running_labs, save_trace, settle_traces, start_test
from leaderlab.lightning import LightningLab


@pytest.fixture
def lab() -> Iterator[Lab]:
    """An etcd that the test controls. It stops when the test ends, as do all copies."""
    with Lab() as started:
        yield started


@pytest.fixture
def lightning_lab() -> Iterator[LightningLab]:
    """A funded lnd node with a channel to a peer, for which the test acts. It stops when the test ends."""
    with LightningLab() as started:
        yield started


def _skip_if_unsupported():
    try:
        return (yield)
    except UnsupportedError as error:
        pytest.skip(f"{error.code}: {error}")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_setup():
    start_test()
    return (yield from _skip_if_unsupported())


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call():
    return (yield from _skip_if_unsupported())


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Add the trace of each running lab to a failure. It wraps pytest's own hook, which decides whether a failure was expected."""
    report = yield
    if report.failed and call.excinfo and needs_trace(call.excinfo.value):
        for lab in running_labs:
            text = save_trace(lab, item.name)
            if add_section := getattr(report.longrepr, "addsection", None):
                add_section("leaderlab", text)
            else:
                report.sections.append(("leaderlab", text))
    settle_traces(has_failed=report.failed)
    return report
