"""Waits for a renewal longer than the TTL, and a partitioned connection never responds."""

import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), ".."))
import etcd_json as etcd

while True:
    is_working = False
    try:
        lease = etcd.grant(3)
        while etcd.put_if_absent("worker/lock", lease) is None:
            time.sleep(0.3)
            etcd.keep_alive(lease)
        is_working = True
        print("working=true")
        while etcd.keep_alive(lease, timeout=10) > 0:
            time.sleep(0.5)
    except (OSError, KeyError) as error:
        print(error, file=sys.stderr)
    if is_working:
        print("working=false")
    time.sleep(0.2)
