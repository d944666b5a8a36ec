"""Works in one thread and renews in another, gives up the lock if either fails, and sends a fencing token."""

import threading
import time

from common import acquire, etcd, forever, now, renew


def lead():
    lease, deadline, token = acquire()

    def work():
        try:
            while now() < deadline:
                etcd.put("worker/progress")
                if now() < deadline:
                    etcd.report(token)
                time.sleep(0.3)
        except OSError:
            pass

    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    while thread.is_alive():
        if now() < deadline:
            deadline = renew(lease, deadline)
        thread.join(0.5)
    etcd.revoke(lease)


forever(lead)
