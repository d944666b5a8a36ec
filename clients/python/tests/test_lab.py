import os
import subprocess
import sys
import time

import pytest

from leaderlab import InconclusiveError, Lab
from leaderlab._verdict import Event, History, judge


def check(a, cut=(), b=((1, "line", "go"),)):
    events = {"a": [Event(*row) for row in a], "b": [Event(*row) for row in b]}
    return judge(History(9, events, list(cut), {"b"}), "go", "stop")


def test_a_handover_passes_and_says_what_was_exercised():
    assert check([(0, "line", "go"), (1.04, "line", "stop")], cut="b") == "copies: 2, partitions: 1, handovers: 1"
    check([(0, "line", "go"), (0.1, "frozen"), (2, "woken"), (2.3, "line", "stop")])


def test_an_overlap_fails():
    with pytest.raises(AssertionError, match="^a and b worked at once, for 0.06 s"):
        check([(0, "line", "go"), (1.06, "exited")])
    with pytest.raises(AssertionError, match="^a and b worked at once, for 0.20 s"):
        check([(0, "line", "go"), (0.1, "frozen"), (2, "woken"), (2.5, "line", "stop")])


def test_missing_evidence_is_inconclusive():
    with pytest.raises(InconclusiveError, match="no copy has ever worked"):
        check([(0, "line", "working")], b=[])
    with pytest.raises(InconclusiveError, match="fewer than two"):
        check([(0, "exited")])
    with pytest.raises(InconclusiveError, match="a never used its link"):
        check([], cut="a")


def test_output_is_bounded_and_read_to_its_end(lab):
    copy = lab.run("sh", "-c", "head -c 1000000 /dev/zero; printf go")
    copy.wait_for("go")
    assert len(copy.lines[0]) < 100_000
    with pytest.raises(AssertionError, match="exited without printing 'go'"):
        copy.wait_for("go")
    copy.cut()
    with pytest.raises(InconclusiveError, match="copy-1 never used its link"):
        lab.never_two("go")
    lab.run("seq", "200001").wait_for("200001")
    with pytest.raises(InconclusiveError, match="copy-2 printed so much"):
        lab.never_two("go")


def test_processes_end_when_the_test_process_is_killed():
    code = """
import os
from leaderlab._process import ProcessGroup
print(ProcessGroup(["sleep", "1000"], {}, print).pid, flush=True)
os.kill(os.getpid(), 9)
"""
    pid = int(subprocess.run([sys.executable, "-c", code], stdout=subprocess.PIPE).stdout)
    with pytest.raises(ProcessLookupError):
        for _ in range(6000):
            os.kill(pid, 0)
            time.sleep(0.01)


def test_a_check_with_a_single_copy_is_repeated_when_the_lab_closes():
    checked = False
    with pytest.raises(InconclusiveError, match="fewer than two"):
        with Lab() as lab:
            lab.run("echo", "go").wait_for("go")
            lab.never_two("go")
            checked = True
    assert checked


def test_a_check_with_a_single_copy_passes_once_another_has_run(lab):
    lab.run("echo", "go").wait_for("go")
    lab.never_two("go")
    lab.run("echo", "go").wait_for("go")
