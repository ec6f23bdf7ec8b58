"""Tests which string literals in a class's code become the names of metrics."""

import pytest

import ringcast
from engine.core.declare import Count

CALLS = {
    'self.count("a", d.get("x", 0))': "a",
    'self.count("a", amount=len("x"))': "a",
    'self.count("a", "x" in d)': "a",
    'self.count("a", "x".count(k))': "a",
    'self.count("a", {"x": 1}[k] + d["y"])': "a",
    'self.count("a", len(f"x{k}"))': "a",
    'self.count("a", sum(v for v in d.get("x")))': "a",
    'self.count(name="a", amount=len("x"))': "a",
    'self.count(amount=len("x"), name=d.get(k, "a"))': "a",
    'self.count("a" if k == "x" else "b" if d.get("y") else "c", 1 if d.get("z") else 2)': "abc",
    'self.count(k or "a")': "a",
    'self.count({k: "a"}.get(k, "b"))': "ab",
    'self.count(self.pick("a"))': "a",
    'self.count("a", *d)': "a",
    'self.count(d["x"]); self.count(f"x{k}")': "",
    'self.after(1, self.count, "a", len("x"))': "a",
    'helper(self.count, k, "a")': "a",
    'node = self; node.count("a")': "a",
    'f = self.count; print("x")': "",
}


@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("call", CALLS)
def test_only_the_name_argument_names_a_metric(call, tmp_path):
    path = tmp_path / "naming.py"
    path.write_text(
        f"from ringcast import Protocol\nclass Naming(Protocol):\n def publish(self, p): pass\n def f(self, d, k): {call}\n"
    )
    (spec,) = ringcast.register(path)
    assert "".join(spec.own_names(Count)) == CALLS[call]
