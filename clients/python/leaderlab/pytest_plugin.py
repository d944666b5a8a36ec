"""The `lab` and `lightning_lab` fixtures for pytest."""

import pytest

from leaderlab import Lab
from leaderlab.lightning import LightningLab


@pytest.fixture
def lab():
    """An etcd that the test controls. It stops when the test ends, as do all copies."""
    with Lab() as started:
        yield started


@pytest.fixture
def lightning_lab():
    """A funded lnd node with a channel to a peer, for which the test acts. It stops when the test ends."""
    with LightningLab() as started:
        yield started
