"""Runs the property tests with new random examples. In the other suites, Hypothesis always uses the same examples."""

import sys

from tests.environment import succeed
from tools.console import ROOT


def test_the_hypothesis_property_tests_pass_with_fresh_random_examples():
    options = ["-q", "-m", "hypothesis", "--hypothesis-profile=random", "-p", "no:cacheprovider"]
    succeed(sys.executable, "-m", "pytest", *options, "--ignore=tests/long", cwd=ROOT)
