"""Tests that an error in edited code is reported with its line, in a student's words, and with a remedy."""

import pytest

from tests.engine.plugins.support import DELIVER, GRID, SOURCE

SEND, FIRST = "net.broadcast(v, m)", "k = m.publication % 256"
MISTAKES = [
    # What is changed, into what, the line, words of the message, words of the remedy.
    ("> 60:", "> 60", 27, "a colon is missing", "with a colon"),
    ("!= m.publication", "= m.publication", 27, "this assigns", "Compare with =="),
    ("NONE and is_sub", "NONE && is_sub", 29, "Python has no &&", "`and`"),
    (FIRST, "k = (1", 26, "never closed", "Close it"),
    (FIRST, "k = 1 \N{MINUS SIGN} 1", 26, "a character that Python does not know", "line again"),
    ("        " + SEND, "       " + SEND, 31, "aligned with no block", "four spaces"),
    ("    if st.flood", "      if st.flood", 27, "indented more", "Align"),
    (DELIVER, "", 31, "block that begins above is empty", "pass"),
    ("NONE, SUBS", "None_, SUBS", 3, "ringcast.declare has no None_", "Write NONE"),
    ("Pub: on_pub}", "Pub: onpub}", 34, "the name onpub is not known", "Write on_pub"),
    ("stabilises=True", "stabilises=true", 35, "the name true is not known", "Write True"),
    ("stabilises=True", "title=7", 35, "cannot be shown", "in quotes"),
    ("class Flood", "input()\nclass Flood", 7, "input() is not available", "parameter"),
    ("class Flood", "while True: pass\nclass Flood", 7, "this loop exceeded 2,000,000 iterations", "condition"),
    ("is_subscribed(st,", "is_subscibed(st,", 29, "is_subscibed is not known", "Write is_subscribed"),
    (FIRST, "k += 1", 26, "k has no value yet", "before this line"),
    ("if st.flood.seen", "if st.flood.sen", 27, "st.flood has no sen", "Write seen"),
    (FIRST, "k = m.hops", 26, "m has no hops", "channel, publication"),
    (SEND, "net.brodcast(v, m)", 31, "net has no brodcast", "Write broadcast"),
    (SEND, "st.flood.seen[v].add(k)", 31, "st.flood.seen[v] is a list", "st.flood.seen[v][x % 256] = x"),
    (SEND, "m.channel = 1", 31, "cannot be changed", "send a copy"),
    ("% 256", "% 256 + 300", 27, "st.flood.seen[v] has no entry 301: its entries are 0 to 255", "index"),
    ("% 256", "/ 256", 27, "needs a whole number", "//"),
    ("% 256", "% v", 26, "divides by 0", "max(1, x)"),
    (SEND, "net.broadcast(m)", 31, "net.broadcast is given too few", "net.broadcast(v, m)"),
    (SEND, "net.broadcast(v, Pub(1, 2, 3))", 31, "Pub is given too many", "Pub(channel, publication)"),
    ("is_subscribed(st, v,", "is_subscribed(v,", 29, "is_subscribed is given too few", "is_subscribed(st, v, "),
    (SEND, "st.flood.seen + 1", 31, "a list as a number", "st.KEY.FIELD[v]"),
    (SEND, "k[0]", 31, "a number as a list", "index"),
    (SEND, "raise SystemExit", 31, "SystemExit", "return"),
    (FIRST, "on_pub(st, net, v, j, m); k = 0", 26, "on_pub is called again and again", "net.after"),
    (SEND, "net.unicast(v, m, j)", 31, "is not a message", "last argument must be a message"),
    (SEND, "net.broadcast(v, Pub)", 31, "Pub is a class", "Pub(channel, publication)"),
    (SEND, "net.deliver(v, m.channel, m)", 31, "publication of net.deliver", "m.FIELD"),
    (SEND, "is_subscribed(st, v, m)", 31, "given a wrong argument", "is_subscribed(st, v, channel)"),
    (SEND, "is_subscribed(v, st, 0)", 31, "given a wrong argument", "is_subscribed(st, v, channel)"),
    (SEND, 'print("node " + v)', 31, "a text and a number", "with a comma"),
    (SEND, 'print "node"', 31, "needs parentheses", "print(…)"),
    (SEND, "net.now + 1", 31, "without calling it", "in parentheses"),
    (SEND, "v.send(m)", 31, "v is a number", "net.unicast(v, j, m)"),
    (SEND, "m.sender", 31, "m has no sender", "net.sender(v, j)"),
    (SEND, "net.neighbours(v)", 31, "net has no neighbours", "slots(st, v)"),
    (SEND, 'm["channel"]', 31, "square brackets", "m.FIELD"),
    (SEND, "range(3).remove(j)", 31, "is a range", "skip a value"),
    (SEND, "st.seen[v]", 31, "st has no seen", "st.flood.seen[v]"),
    (SEND, "st.flood[v]", 31, "an index where none belongs", "st.KEY.FIELD[v]"),
    (SEND, "Flood.seen[v]", 31, "the field of a class", "st.KEY.FIELD[v]"),
    (SEND, "st.flood.seen[v] = 1", 31, "a whole row", "st.flood.seen[v][k]"),
    (SEND, "st.flood.seen[v] += m.publication", 31, "a whole row", "st.flood.seen[v][k]"),
    (SEND, "x = []; x.add(1)", 31, "x is a list", "append"),
    # What would never end.
    (SEND, "while k >= 0: k += 1", 31, "this loop exceeded 200,000 iterations", "condition"),
    (SEND, "for k in range(10**12): pass", 31, "this loop exceeded 200,000 iterations", "condition"),
    (SEND, "any(x < 0 for x in range(10**12))", 31, "this loop exceeded 200,000 iterations", "condition"),
    (SEND, "while True:\n            for x in range(300): pass", 31, "does not end", "condition"),
    (SEND, "for x in range(300):\n            while True: pass", 32, "does not end", "condition"),
    (SEND, "while True:\n            try: [x for x in range(9)]\n            except Exception: pass", 31, "not end", ""),
    (SEND, "def f(n): return n and f(n - 1) + f(n - 1)\n        f(99)", 31, "does not end", ""),
    (SEND, f"while True: {SEND}", 31, "messages multiply", "only once"),
    ("if st.flood.seen[v][k] != m.publication", "if True", 31, "messages multiply", "only once"),
    (FIRST, "net.after(v, 0.0, m); k = 0", 26, "time stands still", "delay above 0"),
    (FIRST, "net.after(v, 0.01 + net.uniform(v) / 99, m); net.after(v, 0.02, m); k = 0", 26, "timers multiply", "one new"),
]  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(
    ("right", "wrong", "line", "message", "remedy"), MISTAKES, ids=[m[1] for m in MISTAKES]
)
def test_an_error_in_edited_code_names_its_line_and_a_remedy(sandbox, right, wrong, line, message, remedy):
    assert SOURCE.count(right) == 1
    mistake = sandbox.load(SOURCE.replace(right, wrong))["mistake"]
    if mistake is None:
        sandbox.play(GRID)
        mistake = sandbox.ask("GET", "workbench/output")["mistake"]
    assert (mistake["line"], message in mistake["message"], remedy in mistake["remedy"]) == (
        line,
        True,
        True,
    ), mistake


@pytest.mark.slow
def test_the_loop_iteration_limit_applies_to_each_call_separately(sandbox):
    sandbox.load(SOURCE.replace(SEND, f"for _ in range(190_000): pass\n        {SEND}"))
    id = sandbox.play(GRID)
    assert sandbox.ask("GET", "workbench/output")["mistake"] is None
    assert sandbox.ask("GET", f"sessions/{id}")["t"] == GRID["duration_s"]
