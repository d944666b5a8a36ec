"""Stops before its lease can have expired, by its own clock, without having to be told."""

import signal
import sys
import time

import etcd_json as etcd

TTL = 3
# Allows for clock drift and for work that has only just started.
MARGIN = 0.7


def stop(*_):
    sys.exit(0)


signal.signal(signal.SIGTERM, stop)


def lead():
    sent_at = time.monotonic()
    lease = etcd.grant(TTL)
    deadline = sent_at + TTL - MARGIN
    try:
        while etcd.put_if_absent("worker/leader", lease) is None:
            time.sleep(0.2)
            sent_at = time.monotonic()
            if etcd.keep_alive(lease) == 0:
                return
            deadline = sent_at + TTL - MARGIN
        is_working = False
        renewed = sent_at
        try:
            while time.monotonic() < deadline:
                if not is_working:
                    is_working = True
                    print("working=true")
                time.sleep(0.05)
                sent_at = time.monotonic()
                if sent_at - renewed < 0.5 or sent_at >= deadline:
                    continue
                renewed = sent_at
                try:
                    if etcd.keep_alive(lease, timeout=min(0.5, deadline - sent_at)) == 0:
                        return
                    deadline = sent_at + TTL - MARGIN
                except OSError:
                    pass
        finally:
            if is_working:
                print("working=false")
    finally:
        try:
            etcd.revoke(lease)
        except OSError:
            pass


while True:
    try:
        lead()
    except (OSError, KeyError, ValueError) as error:
        print(error, file=sys.stderr)
        time.sleep(0.3)
