"""Leads as soon as no older key is left in the queue, without checking that its own key still exists."""

import time

from common import VALID_FOR, etcd, forever, join_queue, list_queue, now, work


def lead():
    lease, revision = join_queue()
    while True:
        sent_at = now()
        try:
            etcd.keep_alive(lease)
            if all(other >= revision for other in list_queue()):
                return work(lease, sent_at + VALID_FOR)
        except (OSError, KeyError):
            pass
        time.sleep(0.4)


forever(lead)
