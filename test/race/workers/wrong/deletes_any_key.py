"""Deletes the key when its term ends, even if another copy holds it by then."""

import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), ".."))
import etcd_json as etcd


def work():
    sent_at = time.monotonic()
    lease = etcd.grant(3)
    if etcd.put_if_absent("worker/lock", lease) is None:
        etcd.revoke(lease)
        return
    print("working=true")
    deadline = sent_at + 2.3
    try:
        while time.monotonic() < deadline:
            time.sleep(0.3)
            sent_at = time.monotonic()
            if sent_at < deadline and etcd.keep_alive(lease, timeout=0.5) > 0:
                deadline = sent_at + 2.3
    finally:
        print("working=false")
        etcd.delete("worker/lock")


while True:
    try:
        work()
    except OSError as error:
        print(error, file=sys.stderr)
    time.sleep(0.2)
