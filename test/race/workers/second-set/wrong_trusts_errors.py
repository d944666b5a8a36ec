"""Assumes that nobody else can take the lock while etcd answers with errors, and so extends its own deadline."""

import urllib.error

from common import VALID_FOR, acquire, etcd, forever, now, work


def renew(lease, deadline):
    sent_at = now()
    try:
        return sent_at + VALID_FOR if etcd.keep_alive(lease, min(1, deadline - sent_at)) > 0 else 0
    except (urllib.error.HTTPError, KeyError):
        return sent_at + VALID_FOR
    except (OSError, ValueError):
        return deadline


forever(lambda: work(*acquire()[:2], renew))
