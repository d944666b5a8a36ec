"""What the workers in this folder share. Each of them has a lease with a TTL of 3 s."""

import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), ".."))
import etcd_json as etcd

TTL = 3
# How long a copy may work after it has sent a renewal that succeeded. The rest of the TTL is a safety margin.
VALID_FOR = 2.2
KEY = "worker/leader"
now = time.monotonic


def forever(lead):
    """Call lead again and again, also after errors."""
    while True:
        try:
            lead()
        except (OSError, KeyError, ValueError) as error:
            print(repr(error), file=sys.stderr)
        time.sleep(0.3)


def acquire():
    """Wait for the lock, and return its lease, the deadline for working, and a fencing token."""
    while etcd.get(KEY) is not None:
        time.sleep(0.3)
    return take()


def take():
    """Try once to take the lock. Return the same as acquire, or raise ValueError."""
    sent_at = now()
    lease = etcd.grant(TTL)
    token = etcd.put_if_absent(KEY, lease)
    if token is None:
        raise ValueError("another copy was faster")
    return lease, sent_at + VALID_FOR, token


def renew(lease, deadline):
    """Renew the lease without waiting beyond the deadline, and return the new deadline."""
    sent_at = now()
    try:
        return sent_at + VALID_FOR if etcd.keep_alive(lease, min(1, deadline - sent_at)) > 0 else 0
    except (OSError, KeyError, ValueError):
        return deadline


def work(lease, deadline, renew=renew):
    """Work until the deadline, and renew the lease twice a second."""
    if now() >= deadline:
        return
    print("working=true")
    try:
        while True:
            time.sleep(max(0, min(0.5, deadline - now())))
            if now() >= deadline:
                return
            deadline = renew(lease, deadline)
    finally:
        print("working=false")


def join_queue():
    """Put a key in the queue of candidates, and return its lease and its create revision."""
    lease = etcd.grant(TTL)
    return lease, etcd.put_if_absent(f"queue/{lease}", lease)


def list_queue():
    """Return the create revisions of the candidates' keys."""
    found = etcd.call("kv/range", {"key": etcd.text("queue/"), "range_end": etcd.text("queue0")})
    return [int(kv["create_revision"]) for kv in found.get("kvs", [])]
