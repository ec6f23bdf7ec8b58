"""Tests that nodes without a key file admit the nodes of the same user, and no others."""

import asyncio
import stat

import pytest

import ringcast
from backend.real.keys import own_key, read_key
from engine.core.errors import ScenarioError


def test_a_user_has_one_private_key_whatever_the_data_folder_of_the_server(tmp_path, monkeypatch):
    key, file = own_key(), tmp_path / "share/ringcast/node.key"
    monkeypatch.setenv("RINGCAST_DATA", str(tmp_path / "elsewhere"))
    assert own_key() == key == read_key(file)
    assert [stat.S_IMODE(path.stat().st_mode) for path in (file.parent, file)] == [0o700, 0o600]


def test_nodes_of_one_user_meet_and_a_node_of_another_user_is_ignored(tmp_path, monkeypatch):
    fast = {"listen": 0, "protocol": "flooding", "params": {"hello_s": 0.1}}

    async def meet():
        async with ringcast.Node(name="alice", **fast) as alice:
            own = ringcast.Node(name="own", peers=[alice.address], **fast)
            monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "of-another-user"))
            async with ringcast.Node(name="other", peers=[alice.address], **fast) as other, own:
                while not (alice.neighbours and alice.counters.get("not authentic")):
                    await asyncio.sleep(0.01)
                return alice.neighbours, other.neighbours

    assert asyncio.run(asyncio.wait_for(meet(), 60)) == (["own"], [])


def test_without_a_place_for_the_key_a_node_asks_for_a_key_file(tmp_path):
    (tmp_path / "share").touch()
    with pytest.raises(ScenarioError, match=r"your own key cannot be kept here.*--key-file"):
        ringcast.Node()
