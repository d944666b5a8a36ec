"""A connection error ends the working thread, but the renewal thread keeps the lock, so nobody works."""

import threading
import time

from common import acquire, etcd, forever, now, renew


def lead():
    lease, deadline, _ = acquire()

    def work():
        while now() < deadline:
            etcd.put("worker/progress")
            if now() < deadline:
                etcd.report()
            time.sleep(0.3)

    threading.Thread(target=work, daemon=True).start()
    while now() < deadline:
        deadline = renew(lease, deadline)
        time.sleep(0.5)


forever(lead)
