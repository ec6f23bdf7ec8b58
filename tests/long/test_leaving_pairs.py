"""Tests that PSVR 2 still reaches all remaining subscribers, whichever two subscribers leave."""

from itertools import permutations

import pytest

from tests.engine.protocols.test_leaving import check_leavers

NETWORKS = {
    "line": ["AB", "BC", "CD"],
    "longer line": ["AB", "BC", "CD", "DE"],
    "star": ["AB", "BC", "BD"],
    "tree": ["AB", "BC", "BD", "DE"],
    "tree with a shortcut": ["AB", "BC", "CD", "AE", "DE"],
}


@pytest.mark.parametrize("network", NETWORKS)
def test_psvr2_skips_no_subscriber_when_any_two_leave_in_either_order(network):
    links = NETWORKS[network]
    for leavers in permutations(sorted(set("".join(links)) - {"A"}), 2):
        check_leavers(links, leavers)
