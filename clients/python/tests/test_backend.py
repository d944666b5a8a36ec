import shutil
import signal
import socket
import subprocess
import threading

import pytest

from leaderlab import InconclusiveError, Lab, LabError
from leaderlab._process import ProcessGroup
from leaderlab._verdict import Event, History, Rules, judge

BACKEND = Rules(has_backend=True)
ALLOWS_FREEZE = Rules(allow_freeze_overlap=True)


def check(rules, *a, used="ab"):
    events = {"a": [Event(0, "line", "go"), *(Event(*row) for row in a)], "b": [Event(1, "line", "go")]}
    return judge(History(9, events, [], set(used)), "go", "stop", rules)


def test_a_copy_that_loses_its_lock_without_notice_has_one_ttl_to_stop():
    freeze = [(0.1, "frozen"), (2, "woken")]
    assert check(BACKEND, (0.5, "half_opened"), (3.5, "line", "stop")).endswith("accepted overlaps: 1")
    assert check(ALLOWS_FREEZE, *freeze, (4, "line", "stop")).endswith("accepted overlaps: 1")
    for rules, *events in [
        (BACKEND, (0.5, "half_opened"), (3.6, "line", "stop")),
        (ALLOWS_FREEZE, (0.5, "half_opened"), (2, "line", "stop")),
        (BACKEND, *freeze, (4, "line", "stop")),
        (ALLOWS_FREEZE, *freeze, (2.1, "line", "stop"), (2.5, "line", "go"), (3, "line", "stop")),
    ]:
        with pytest.raises(AssertionError, match="worked at once"):
            check(rules, *events)
    with pytest.raises(InconclusiveError, match="a worked without ever using its link to the backend"):
        check(BACKEND, (0.5, "line", "stop"), used="b")


def test_each_client_gets_its_own_link_to_the_backend():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        with Lab(f"--backend=127.0.0.1:{listener.getsockname()[1]}") as lab:
            listener.accept()[0].close()
            host, port = lab.address("client").split(":")
            with socket.create_connection((host, int(port))) as client, listener.accept()[0] as server:
                server.sendall(b"hi")
                assert client.recv(2) == b"hi"
                lab.half_open("client")
                assert server.recv(1) == b""
                lab.heal("client")
            script = '[ "$LAB_BACKEND" = {backend} ] && [ {backend} = {backend-host}:{backend-port} ] && echo same'
            lab.run("sh", "-c", script).wait_for("same")
            with pytest.raises(LabError, match="needs control of the server"):
                lab.advance(1)
    with pytest.raises(LabError, match="^the backend must be HOST:PORT, such as 127.0.0.1:6379$"):
        Lab(backend="redis://:secret@127.0.0.1:6379")


@pytest.mark.skipif(shutil.which("setsid") is None, reason="needs Linux")
def test_a_daemon_ends_with_its_copy(tmp_path):
    fifo = tmp_path / "fifo"
    subprocess.run(["mkfifo", fifo], check=True)
    # The daemon stops itself rather than run sleep, because it could not be found in the middle of an exec.
    script = f"(setsid sh -c 'exec >{fifo} 2>&1; kill -STOP $$' &); exec sleep 1000"
    group = ProcessGroup(["sh", "-c", script], {}, lambda event: None)
    with open(fifo) as held_by_daemon:
        group.stop(signal.SIGKILL)
        reader = threading.Thread(target=held_by_daemon.read, daemon=True)
        reader.start()
        reader.join(60)
        assert not reader.is_alive()
