"""Tests that the advice for a missing optional dependency is a command that pip understands."""

import shlex
from unittest.mock import Mock

from packaging.requirements import Requirement

from backend._system import extras


def test_the_pip_install_advice_keeps_the_environment_marker_of_a_requirement(monkeypatch):
    requires = [
        "numpy>=1.26",
        'pandas<3,>=2.2; python_version < "3.15" and extra == "spark"',
        'pyarrow>=18; extra == "spark"',
    ]
    monkeypatch.setattr(
        extras, "distribution", lambda name: Mock(requires=requires, read_text=lambda file: None)
    )
    monkeypatch.setitem(extras.MODULES, "spark", "not_installed")
    advised = shlex.split(extras.missing("spark").partition("pip install")[2])
    assert list(map(Requirement, advised)) == [
        Requirement("pandas<3,>=2.2; python_version < '3.15'"),
        Requirement("pyarrow>=18"),
    ]
