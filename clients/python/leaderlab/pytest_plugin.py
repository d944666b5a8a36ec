"""The `lab` and `lightning_lab` fixtures for pytest, and a skip for what real lnd cannot do."""

from collections.abc import Iterator

import pytest

from leaderlab import Lab, UnsupportedError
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
    return (yield from _skip_if_unsupported())


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call():
    return (yield from _skip_if_unsupported())
