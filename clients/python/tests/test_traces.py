"""A failed test shows what the app and lnd said to each other, and a passing one leaves no file."""

import pytest
from leaderlab import LabError

pytest_plugins = ["pytester"]


def test_each_failure_has_one_trace(pytester, monkeypatch):
    monkeypatch.delenv("LEADERLAB_TRACE_DIR", raising=False)
    # An installed client would register its plugin a second time.
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    pytester.makepyfile("""
        import pytest
        from leaderlab.lightning import LightningLab

        @pytest.fixture(scope="module")
        def shared():
            with LightningLab() as lab:
                yield lab

        def test_own_lab():
            with LightningLab() as lab:
                lab.rest("/v1/invoices", {"memo": "cake"})
                assert 0 == 1

        def test_expected_error():
            with pytest.raises(KeyError), LightningLab():
                raise KeyError

        def test_passes(shared):
            shared.rest("/v1/invoices", {"memo": "tea"})

        @pytest.mark.xfail
        def test_known_failure(shared):
            assert 0 == 1

        def test_shared_lab(shared):
            shared.pay(shared.rest("/v1/invoices", {"memo": "coffee", "value": 530})["payment_request"])
            assert 0 == 530000
    """)
    result = pytester.runpytest("-p", "leaderlab.pytest_plugin", "--tb=short")
    result.assert_outcomes(passed=2, failed=2, xfailed=1)
    result.stdout.fnmatch_lines(["*AddInvoice(memo=cake)*", "*Trace: *", "*AddInvoice(memo=coffee*", "*530 sat from alice to lnd*", "Trace: *"])
    result.stdout.no_fnmatch_line("*memo=tea*")
    names = sorted(path.name.rsplit("-", 1)[0] for path in (pytester.path / "leaderlab-traces").glob("*.jsonl"))
    assert names == ["test-own-lab", "test-shared-lab"]


def test_a_method_fails_once(lightning_lab):
    lightning_lab.fault("lndError", method="AddInvoice", code="UNAVAILABLE", message="out of order", count=1)
    with pytest.raises(LabError, match="out of order"):
        lightning_lab.rest("/v1/invoices", {})
    assert lightning_lab.rest("/v1/invoices", {})["add_index"] == "1"
    assert lightning_lab.faults() == []
