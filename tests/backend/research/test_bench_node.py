"""`ringcast bench node`."""

import pytest

from backend.research.bench import main, node


@pytest.mark.slow
def test_every_column_is_measured(capsys, monkeypatch):
    monkeypatch.setattr(node, "PATIENCE_S", 300.0)
    assert main(["node", "--contender", "ringcast", "--burst", "500", "--faults", "1"]) == 0
    head, _, row = (
        [x.strip() for x in line.split("|")[1:-1]] for line in capsys.readouterr().out.splitlines()[:3]
    )
    measured = dict(zip(head, row, strict=True))
    assert measured.pop("contender") == "Ringcast, PSVR 2"
    assert int(measured.pop("lost").replace(",", "")) >= 0
    assert all(float(x.replace(",", "")) > 0 for x in measured.values())
