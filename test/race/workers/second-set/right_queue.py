"""Waits in a queue, and leads only if its own key is the oldest."""

import time

from common import VALID_FOR, etcd, forever, join_queue, list_queue, now, work


def lead():
    lease, revision = join_queue()
    while True:
        sent_at = now()
        if etcd.keep_alive(lease) == 0:
            return
        if min(list_queue()) == revision:
            work(lease, sent_at + VALID_FOR)
            return etcd.revoke(lease)
        time.sleep(0.4)


forever(lead)
