"""Keeps using its expired lease, so it can never take the lock again."""

import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), ".."))
import etcd_json as etcd

lease = etcd.grant(3)
renewed = time.monotonic()
is_working = False
while True:
    sent_at = time.monotonic()
    try:
        if etcd.keep_alive(lease, timeout=0.5) > 0:
            renewed = sent_at
            if not is_working and etcd.put_if_absent("worker/lock", lease) is not None:
                is_working = True
                print("working=true")
    except OSError as error:
        print(error, file=sys.stderr)
    if is_working and time.monotonic() - renewed > 1.5:
        is_working = False
        print("working=false")
    time.sleep(0.3)
