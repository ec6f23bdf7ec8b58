"""Tests that viewers get the values that a run's document omits, beside that document."""

from tests.backend.support import Serving

DOCUMENT = {
    "version": 1,
    "topology": {"kind": "line", "n": 3},
    "protocol": {"name": "flooding"},
    "workload": {"rate_per_s": 0.1},
}


def test_viewers_get_the_written_document_and_follow_its_automatic_values(server: Serving) -> None:
    with server.viewer(server.create({"scenario": DOCUMENT, "play": False})) as owner:
        (welcome,) = owner.all("welcome")
        assert welcome["scenario"] == DOCUMENT
        # 30 periods to settle and 1.8 for the one hop from the centre, rounded up to tens; then 30 publications.
        times = {"workload.start_s": 40, "warmup_s": 40, "duration_s": 340}
        assert welcome["automatic"] == {"radio.kind": "ideal", **times}
        assert {"seed": 1, "radio.loss": 0, "workload.channels": 1}.items() <= welcome["defaults"].items()
        assert "workload.rate_per_s" not in welcome["defaults"]
        owner.send(type="command", ref=1, event={"do": "publish", "node": "0", "channel": "c1"})
        assert owner.until("automatic")["values"] == {"warmup_s": 0}
        owner.send(type="undo", ref=2)
        assert owner.until("automatic")["values"] == {"warmup_s": 40}
