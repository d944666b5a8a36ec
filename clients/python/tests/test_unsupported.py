"""What real lnd cannot do skips a test. A start is refused before the lab looks for the programs."""

import pytest
from leaderlab import Lab, UnsupportedError
from leaderlab._api import to_error
from leaderlab.lightning import LightningLab

pytest_plugins = ["pytester"]


def test_a_refused_start_has_the_code(monkeypatch, tmp_path):
    monkeypatch.setenv("LEADERLAB_REAL", str(tmp_path))
    with pytest.raises(UnsupportedError, match="cannot have --nodes") as refusal:
        LightningLab(nodes=2)
    assert refusal.value.code == "LAB_UNSUPPORTED"
    with Lab() as lab:
        assert lab.address("client")


def test_a_refusal_in_a_sweep_ends_it():
    def run():
        raise to_error({"error": "real lnd cannot do that", "code": "LAB_UNSUPPORTED"})

    with LightningLab() as lab, pytest.raises(UnsupportedError, match="cannot do that"):
        lab.sweep(run, lambda gain: True)


def test_the_plugin_skips_on_a_refusal(pytester):
    pytester.makepyfile("""
        import pytest
        from leaderlab import UnsupportedError

        @pytest.fixture
        def refused():
            raise UnsupportedError("in a fixture")

        def test_fixture(refused):
            pass

        def test_call():
            raise UnsupportedError("in the test")
    """)
    result = pytester.runpytest("--disable-plugin-autoload", "-p", "leaderlab.pytest_plugin", "-rs")
    result.assert_outcomes(skipped=2)
    result.stdout.fnmatch_lines(["*LAB_UNSUPPORTED: in the test"])
