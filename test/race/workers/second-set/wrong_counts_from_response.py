"""Counts the TTL from when the response to a renewal arrives, rather than from when the request was sent."""

from common import TTL, acquire, etcd, forever, now, work


def renew(lease, deadline):
    try:
        return now() + TTL - 0.3 if etcd.keep_alive(lease, deadline - now()) > 0 else 0
    except (OSError, KeyError, ValueError):
        return deadline


forever(lambda: work(*acquire()[:2], renew))
