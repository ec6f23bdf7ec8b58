"""Tests a student's journeys in WebKit, the engine of Safari, over plain HTTP under a name that is not localhost.

The tests need Debian's packages `webkit2gtk-driver` and `xvfb`. WebKitGTK shares its layout and JavaScript engines with a
recent Safari, but shows nothing about touch, the on-screen keyboard, a phone's memory limits or suspended tabs.
"""

import os
from pathlib import Path

import pytest

from tests import served
from tests.long import webkit
from tools.console import ROOT
from tools.parts import PAGE_FILE

pytestmark = pytest.mark.skipif(not webkit.is_installed(), reason=f"WebKit is missing: {webkit.INSTALL}")

STANDALONE = Path(os.environ.get("RINGCAST_PAGE_FILE", ROOT / PAGE_FILE))
LIVE = "window.ringcast?.live"
PHONE = (447, 844)
POLL = "[aria-label='Question for the audience']"
LINE = {
    "version": 1,
    "topology": {"kind": "line", "n": 5},
    "radio": {"kind": "ideal", "delay_s": 0.05},
    "protocol": {"name": "psvr", "params": {"root": "0"}},
    "events": [{"t": 1, "do": "subscribe", "node": node, "channel": "c"} for node in "14"],
    "duration_s": 3600,
}
PUBLISH = {"t": 22, "do": "publish", "node": "0", "channel": "c"}
PAINTED = """[...document.querySelectorAll('[data-picture=network] canvas[data-layer=nodes]')].some(
  (c) => c.getContext('2d').getImageData(0, 0, c.width, c.height).data.some((value) => value))"""


def by_id(name):
    return f"[data-testid={name}]"


@pytest.fixture(scope="module")
def http(tmp_path_factory):
    settings = {"RINGCAST_DATA": str(tmp_path_factory.mktemp("data")), "RINGCAST_MASTER": "none"}
    env = os.environ | settings | {"RINGCAST_HOSTS": webkit.LAN_HOST}
    with served.visiting(served.start("serve", "--port", "0", env=env)) as client:
        yield client


@pytest.fixture
def home(http):
    return f"http://{webkit.LAN_HOST}:{http.base_url.port}"


@pytest.fixture
def browser(tmp_path):
    with webkit.launch(tmp_path) as window:
        yield window
        assert window.errors() == []
        assert window.text("#start[role=alert]") == ""


@pytest.fixture
def open_line(browser, http, home):
    """A function that opens a line of five nodes with further events, and pauses it after a virtual time."""

    def open_until(t, *events):
        scenario = LINE | {"events": [*LINE["events"], *events]}
        session = http.post("/api/sessions", json={"scenario": scenario, "play": False}).json()
        browser.open(home + http.get(f"/api/sessions/{session['id']}/link").json()["url_path"])
        browser.wait(LIVE)
        browser.click("^10×$", "option")
        browser.click("^Play$", "[aria-label=Time] button")
        browser.wait(f"ringcast.t > {t}")
        browser.click("^Pause")
        browser.wait("!ringcast.playing")

    return open_until


def test_the_first_screen_shows_a_running_network(browser, home):
    browser.open(home)
    browser.wait(f"{LIVE} && ringcast.drawn > 0 && {PAINTED}")
    assert browser.js("return [isSecureContext, ringcast.nodes().length]") == [False, 10]


def test_a_preview_a_cut_link_and_a_share_link(browser, open_line):
    open_line(23, PUBLISH)
    browser.point(**browser.js("return ringcast.node('0').screen"), click=False)
    browser.read("reaches both subscribers, 4 transmissions", by_id("preview"))

    browser.point(**browser.wait("ringcast.linkPoint('2', '3')"))
    browser.click("^Cut", "[role=menuitem]")
    browser.wait("ringcast.commands.includes('fail-link')")

    browser.click("^Share$")
    url = browser.wait(f"document.querySelector('{by_id('share-url')}')?.value")
    browser.click("^Cop(y|ied): Link to this moment")
    browser.read("Copied to the clipboard")
    assert webkit.LAN_HOST in url
    assert browser.errors() == []
    browser.open(url)
    browser.wait("window.ringcast?.verified && ringcast.commands.includes('fail-link')")


def test_why_explains_a_missed_publication(browser, open_line):
    open_line(23, PUBLISH, {"t": 22.12, "do": "fail-link", "link": ["2", "3"]})
    browser.click(r"^Why\?$")
    browser.read("4 missed the publication because", by_id("why"))
    browser.wait(lambda: browser.text(by_id("why-card")))


def test_a_phone_votes(browser, home, tmp_path_factory):
    browser.open(f"{home}/#lesson.why-a-ring")
    browser.wait(LIVE)
    with webkit.launch(tmp_path_factory.mktemp("phone"), PHONE) as phone:
        phone.open(f"{home}/#watch.{browser.js('return ringcast.session')}")
        phone.wait(LIVE)
        browser.keys("a")
        browser.click("^Ask: ")
        phone.click("^17", f"{POLL} label")
        browser.read("1 of 1 have answered", POLL)
        phone.read("Your answer: 17", POLL)
        browser.click("^Show the answers")
        phone.read("1 vote", f"{POLL} label:has(:checked)")
        assert phone.errors() == []


def test_a_phone_reconnects_after_its_first_tap_fell_in_a_silence(browser, home, tmp_path_factory):
    browser.open(f"{home}/#lesson.why-a-ring")
    browser.wait(LIVE)
    with webkit.launch(tmp_path_factory.mktemp("phone"), PHONE) as phone:
        phone.open(f"{home}/#watch.{browser.js('return ringcast.session')}")
        phone.wait(LIVE)
        browser.keys("a")
        browser.click("^Ask: ")
        phone.read("17", POLL)
        with phone.silence():
            phone.click("^17", f"{POLL} label")
            phone.read("Waiting for the server")
        phone.read("Your answer: 17", POLL)
        browser.click("^Show the answers")
        phone.read("1 vote", f"{POLL} label:has(:checked)")


def test_a_student_solves_an_exercise(browser, home):
    browser.open(f"{home}/#lesson.write-flooding")
    browser.click("^Check$")
    browser.read("Not yet: 1 goal fails")
    browser.click("^Your code$", "[role=textbox]")
    browser.keys(webkit.END, holding=webkit.CONTROL)
    solution = "        for peer in self.neighbours - {sender}: self.to(peer).flood(p)"
    browser.js("document.execCommand('insertText', false, arguments[0])", solution)
    browser.click("^Check$")
    browser.read("Solved", "[aria-label=Check]")


def test_the_standalone_html_file_runs_a_lesson(browser):
    assert STANDALONE.exists(), "the standalone HTML file is missing: make page"
    browser.open(f"{STANDALONE.as_uri()}#lesson.why-a-ring")
    browser.wait(LIVE)
    data = "document.querySelectorAll('script[type*=json], script[type*=plain]')"
    assert browser.js(f"return Math.max(...[...{data}].map((one) => one.text.length))") < 300_000
    browser.click("^17", "label")
    browser.click("^Run it")
    browser.read("Flooding needs")
