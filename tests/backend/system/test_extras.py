"""Tests that the advice for a missing optional dependency suits the installer."""

import shlex
from unittest.mock import Mock

import pytest

from backend.system import extras


def test_the_advice_lists_only_the_requirements_that_the_extra_adds_on_this_python(monkeypatch):
    requires = [
        "numpy>=1.26",
        'tqdm; python_version >= "3.11"',
        'pandas<3,>=2.2; python_version >= "3.11" and extra == "spark"',
        'pandas<2; python_version < "3.11" and extra == "spark"',
        'pyarrow>=18; extra == "spark"',
    ]
    monkeypatch.setattr(extras, "distribution", lambda name: Mock(requires=requires))
    monkeypatch.setitem(extras.MODULES, "spark", "not_installed")
    advised = shlex.split(extras.missing("spark").partition("pip install")[2])
    assert advised == ["pandas<3,>=2.2", "pyarrow>=18"]


@pytest.mark.parametrize(
    ("file", "advice"),
    [
        ("project/.venv/pyvenv.cfg", 'pip install "a>=1" "b"'),
        ("pipx/venvs/ringcast-old/pipx_metadata.json", 'pipx inject --force ringcast-old "a>=1" "b"'),
        ("pipx/.cache/8c71a68798bc07a/pipx_metadata.json", '`pipx run`: --with "a>=1" --with "b"'),
        ("uv/tools/ringcast/uv-receipt.toml", '`uv tool install`: --with "a>=1" --with "b"'),
        ("uv/archive-v0/Xzp6H6IzmiGs1yeH/pyvenv.cfg", '`uvx`: --with "a>=1" --with "b"'),
    ],
)
def test_the_advice_names_the_installer_that_made_the_environment(file, advice, tmp_path, monkeypatch):
    """The folders are those of pipx 1.22 and uv 0.13. tests/long/test_installers.py runs the real programs."""
    (tmp_path / file).parent.mkdir(parents=True)
    (tmp_path / file).touch()
    requires = ['a>=1; extra == "research"', 'b; extra == "research"', 'c; extra == "spark"']
    installed = Mock(requires=requires)
    monkeypatch.setattr(extras, "distribution", lambda name: installed)
    monkeypatch.setattr("sys.prefix", str((tmp_path / file).parent))
    monkeypatch.setitem(extras.MODULES, "research", "not_installed")
    assert extras.missing("research").endswith(f" {advice}")
