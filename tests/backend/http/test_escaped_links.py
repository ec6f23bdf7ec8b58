"""Tests links whose `#` a chat program has escaped. No redirect is followed."""

import html
import http.client
import logging
import re
from itertools import product
from urllib.parse import quote, urljoin, urlsplit

import pytest

from engine import ENGINE_VERSION
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.backend.support import scenario
from tests.engine.support import long_unless

ROOT_PATH = "/teaching/ringcast"
LINKS = [
    "/#s1.Ab-_9",
    "/#s1.Ab-_9&view=ring&node=a%26b+%C5%81",
    "/index.html#c1.Code.Run",
    "/#lesson.tree.2",
    "/#lesson.tree.s1.Ab",
    "/#learn",
    "/#watch.abc",
    "/s/Ab-_9#view=ring",
    "/sweep#chart=lines",
    "/sweep/ab12#at.protocol=1&run=2",
    "/page/#s1.Ab",
    "/page/2.6.0.html?embed=overlay,timeline&play=1#s1.Ab",
    "/?embed=#s1.Ab",
]


def get(server, target, method="GET"):
    """Send the target exactly as it is, and return the status, the headers, and where the answer leads, if anywhere."""
    connection = http.client.HTTPConnection("127.0.0.1", server.port)
    try:
        connection.request(method, target)
        answer = connection.getresponse()
        refresh = re.search(r'content="0; url=(.*?)"', answer.read().decode())
    finally:
        connection.close()
    return (
        answer.status,
        answer.headers,
        answer.headers["location"] or (refresh and html.unescape(refresh[1])),
    )


@pytest.mark.slow
@pytest.mark.parametrize("root_path", ["", ROOT_PATH])
def test_an_escaped_link_leads_to_the_link_as_it_was_written(own_server, root_path):
    server = own_server(root_path=root_path)
    # A proxy may keep the root path or remove it.
    for link, start in product(LINKS, {"", root_path}):
        once = link.replace("#", "%23")
        for escaped in (once, once.replace("%", "%25"), once.replace("%", "%2525")):
            status, headers, target = get(server, start + escaped)
            assert (status, target, headers["cache-control"]) == (307, root_path + link, "no-store")
    assert get(server, f"{root_path or '/'}%23s1.Ab", "HEAD")[2] == f"{root_path}/#s1.Ab"


def test_escaped_separators_and_an_appended_query_are_left_to_the_web_ui(server):
    assert get(server, "/s/ID%23view%3Dring%26node%3Da%2526b")[2] == "/s/ID#view%3Dring%26node%3Da%2526b"
    assert get(server, "/%23s1.Ab?utm_source=chat")[2] == "/?utm_source=chat#s1.Ab"


def test_a_long_link_is_opened_by_a_page_because_a_proxy_limits_the_headers(server):
    link = f"/#s1.{'A' * 7_000}&view=ring"
    status, headers, target = get(server, link.replace("#", "%23"))
    assert (status, target, headers["location"], headers["cache-control"]) == (200, link, None, "no-store")


@pytest.mark.parametrize(
    "target",
    [
        "/?colour=%23fff",
        "/?utm_campaign=%23launch.day",
        "/%23",
        "/%23notes",
        "/api/health%23s1.A",
        "/assets/a.js%23s1.A",
        "/x%23s1.A",
    ],
)
def test_other_addresses_are_not_redirected(server, target):
    assert get(server, target)[2] is None


def test_only_reading_requests_are_redirected(server):
    assert get(server, "/%23s1.Ab", "POST")[0] == 405


@pytest.mark.slow
@pytest.mark.parametrize("root_path", ["", long_unless(False, ROOT_PATH)])
def test_an_escaped_link_never_leads_off_the_server_or_into_a_header_or_markup(own_server, root_path):
    server = own_server(root_path=root_path)
    own = f"http://127.0.0.1:{server.port}{root_path}/"
    plain = [
        "//x.invalid",
        "/\\x.invalid",
        "\\\\x.invalid",
        "https://x.invalid",
        "@x.invalid",
        "/../..",
        "..",
        ";url=//x.invalid",
    ]
    plain += ["'\"><script>", "#//x.invalid", "javascript:x"]
    pieces = [
        *plain,
        *(quote(x, safe="") for x in plain),
        "%0D%0ASet-Cookie:x=1",
        "%250D%250A",
        "%09/x.invalid",
        "%00",
        "%FF",
        "%",
    ]
    shapes = ["/{}%23s1.A", "/s/{}%23view=ring", "/page/{}.html%23s1.A", "/%23{}", "/%23s1.{}", "/%2523s1.{}"]
    shapes += ["/?{}%23s1.A", "/%23s1.A?{}", "/%23s1." + "A" * 2_000 + "{}"]
    led = 0
    for shape, piece in product(shapes, pieces):
        status, headers, target = get(server, root_path + shape.format(piece))
        assert status < 500
        assert "x=1" not in headers.get("set-cookie", "")
        if target:
            led += 1
            assert re.fullmatch(r"[\w/.~%&=+,*?#-]+", target, re.ASCII), target
            assert urljoin(own, target).startswith(own), target
            assert urlsplit(target).path in (f"{root_path}/", f"{root_path}/page/{piece}.html"), target
    assert led >= 5 * len(pieces)


def test_the_code_in_an_escaped_link_is_not_logged(server, caplog, capfd):
    with caplog.at_level(logging.DEBUG):
        for code in ("secret", "secret" * 500):
            assert get(server, f"/%23c1.{code}")[2] == f"/#c1.{code}"
    assert "secret" not in caplog.text + "".join(capfd.readouterr())


def test_unlink_reads_an_escaped_link(capsys):
    link = (
        f"http://127.0.0.1/#{share_link.encode(share_link.Shared(load_scenario(scenario()), ENGINE_VERSION))}"
    )
    link += "&node=%23s1.x&view=ring"
    once = quote(link.replace("%23s1.x", "a"), safe=":/")
    printed = set()
    for given in (link, link.replace("&", "%26"), once, quote(once, safe=":/")):
        assert main(["unlink", given]) == 0
        printed.add(capsys.readouterr().out)
    assert len(printed) == 1
