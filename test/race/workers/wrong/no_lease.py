"""Takes a key without a lease and deletes it on exit, so after SIGKILL the lock is held forever."""

import signal
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), ".."))
import etcd_json as etcd


def end(*_):
    if is_working:
        print("working=false")
        etcd.delete("worker/lock")
    sys.exit(0)


is_working = False
signal.signal(signal.SIGTERM, end)
while True:
    try:
        # If this timed out after succeeding, the lock would be lost before any copy had worked.
        if not is_working and etcd.put_if_absent("worker/lock", timeout=60) is not None:
            is_working = True
            print("working=true")
    except OSError as error:
        print(error, file=sys.stderr)
    time.sleep(0.3)
