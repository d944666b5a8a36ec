"""The `lab` fixture for pytest."""

import pytest

from leaderlab import Lab


@pytest.fixture
def lab():
    """An etcd that the test controls. It stops when the test ends, as do all copies."""
    with Lab() as started:
        yield started
