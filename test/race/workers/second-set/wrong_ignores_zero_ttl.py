"""Takes any response to a renewal as a success, even one that says that the lease is gone."""

from common import VALID_FOR, acquire, etcd, forever, now, work


def renew(lease, deadline):
    sent_at = now()
    try:
        etcd.keep_alive(lease, min(1, deadline - sent_at))
        return sent_at + VALID_FOR
    except (OSError, KeyError, ValueError):
        return deadline


forever(lambda: work(*acquire()[:2], renew))
