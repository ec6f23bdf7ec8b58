"""Tests the history curves, which keep a long run's samples in bounded memory."""

from backend.live.timeline.history import Curves


def test_downsampling_the_history_respects_its_size_limit_and_keeps_brief_error_peaks() -> None:
    curves = Curves(limit=100)
    for k in range(10_000):
        curves.add(k / 10, (1 if k == 4_321 else 0, k))
    assert 50 <= len(curves.rows) <= 100
    assert [t for t, _ in curves.rows] == sorted(t for t, _ in curves.rows)
    assert max(row[0] for _, row in curves.rows) == 1
    hit = next(t for t, row in curves.rows if row[0])
    assert abs(hit - 432.1) < 2 * 1_000 / 50
    assert curves.rows[-1][1][1] == 9_999


def test_every_sample_of_a_short_run_is_kept() -> None:
    curves = Curves()
    for k in range(2_000):
        curves.add(k / 10, (k,))
    assert [row for _, row in curves.rows] == [(k,) for k in range(2_000)]


def test_the_sample_history_accepts_new_samples_after_being_truncated() -> None:
    curves = Curves()
    for k in range(10):
        curves.add(float(k), (k,))
    curves.cut(4.0)
    curves.add(4.5, (99,))
    assert curves.rows[-2:] == [(4.0, (4,)), (4.5, (99,))]


def test_history_curves_record_when_each_node_changes_its_broker() -> None:
    curves = Curves()
    for t, brokers in ((1.0, [0, 0]), (2.0, [0, 0]), (3.0, [0, -1]), (5.0, [0, 0])):
        curves.follow(t, brokers)
    assert curves.attached == [(1.0, 0, 0), (1.0, 1, 0), (3.0, 1, -1), (5.0, 1, 0)]
    earlier = curves.until(4.0)
    earlier.follow(4.5, [0, -1])
    assert earlier.attached == curves.attached[:3]
