"""Exits as soon as it may have lost the lock, and leaves the restart to its supervisor, as Kubernetes controllers do."""

import sys

from common import acquire, forever, work


def lead():
    work(*acquire()[:2])
    sys.exit(1)


forever(lead)
