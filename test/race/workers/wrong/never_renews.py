"""Never renews its lease, although the work takes longer than the TTL."""

import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), ".."))
import etcd_json as etcd

while True:
    try:
        lease = etcd.grant(3)
        if etcd.put_if_absent("worker/lock", lease) is not None:
            print("working=true")
            time.sleep(6)
            print("working=false")
        etcd.revoke(lease)
    except OSError as error:
        print(error, file=sys.stderr)
    time.sleep(0.3)
