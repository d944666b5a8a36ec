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
    asked = time.monotonic()
    lease = etcd.grant(TTL)
    until = asked + TTL - MARGIN
    try:
        while etcd.put_if_absent("worker/leader", lease) is None:
            time.sleep(0.2)
            asked = time.monotonic()
            if etcd.keep_alive(lease) == 0:
                return
            until = asked + TTL - MARGIN
        works = False
        renewed = asked
        try:
            while time.monotonic() < until:
                if not works:
                    works = True
                    print("working=true")
                time.sleep(0.05)
                asked = time.monotonic()
                if asked - renewed < 0.5 or asked >= until:
                    continue
                renewed = asked
                try:
                    if etcd.keep_alive(lease, timeout=min(0.5, until - asked)) == 0:
                        return
                    until = asked + TTL - MARGIN
                except OSError:
                    pass
        finally:
            if works:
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
