"""Ringcast works with each requirement of pyproject.toml at its lower bound."""

import json
import re
import sys
import tomllib

import pytest
from packaging.requirements import Requirement
from packaging.version import Version

from tests.environment import Environment, built_wheel, scenario, succeed, uv_pip
from tools.console import ROOT

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
EXTRAS = PROJECT["optional-dependencies"]


def lowest(requirements: list[str]) -> dict[str, Version]:
    bounds = {}
    for requirement in map(Requirement, requirements):
        (bound,) = (Version(part.version) for part in requirement.specifier if part.operator == ">=")
        bounds[requirement.name] = max(bound, bounds.get(requirement.name, bound))
    return bounds


class Lowest(Environment):
    def install_lowest(self, *extras: str) -> None:
        """Install the requirements with these extras at their bounds."""
        chosen = [f"--python={self.python}", *(f"--extra={extra}" for extra in extras)]
        uv_pip("install", "--resolution=lowest-direct", *chosen, "-r", ROOT / "pyproject.toml")
        listed = json.loads(uv_pip("list", "--format=json", chosen[0]))
        have = {package["name"]: Version(package["version"]) for package in listed}
        wanted = lowest([*PROJECT["dependencies"], *(line for extra in extras for line in EXTRAS[extra])])
        assert {name: have[name] for name in wanted} == wanted


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    environment = Lowest(tmp_path_factory.mktemp("lowest"))
    environment.install_lowest("spark", "docs")
    environment.install(str(built_wheel()), locked=False)
    return environment


def test_the_server_and_the_web_ui_work_with_the_lowest_dependency_versions(installed):
    installed.check_parts()
    installed.check_browser("/")


def test_certificates_and_link_previews_work_with_the_lowest_library_versions(installed):
    code = """
from pathlib import Path
from backend import examples
from backend.server import certificate
from backend.http import preview
from engine.scenario.scenario import load_scenario
from engine.scenario.share_link import Shared
certificate.ensure(Path("own.pem"), {"localhost", "127.0.0.1"})
print(certificate.fingerprint(Path("own.pem")))
print(preview.picture(Shared(load_scenario(examples.scenario("psvr-fig5")), "2.1.0"))[1:4])
"""
    assert re.fullmatch(r"[0-9A-Fa-f: ]{64,}\nb'PNG'\n", installed.run(installed.python, "-c", code))


@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_the_lowest_and_the_locked_dependency_versions_give_the_same_run_digest(installed, engine):
    file = installed.home / "scenario.json"
    file.write_text(json.dumps(scenario("psvr")))
    expected = succeed(sys.executable, "-m", "ringcast", "run", file, "--engine=interpreted", cwd=ROOT)
    report = installed.run(installed.ringcast, "run", file, f"--engine={engine}")
    assert json.loads(report)["digest"] == json.loads(expected)["digest"]


def test_the_python_example_runs_with_the_lowest_dependency_versions(installed):
    installed.check_example()


def test_a_sweep_runs_on_the_bundled_java(installed):
    installed.check_plugin_sweep()


def test_the_manual_and_a_figure_can_be_built(installed):
    installed.install_lowest("spark", "docs", "research")
    site = installed.folder / "site"
    succeed(installed.python, "-m", "docs_site", site, cwd=ROOT, env=installed.env)
    assert (site / "index.html").is_file()
    installed.run(installed.ringcast, "figure", "psvr-7", "--out", "figure")
    assert "<svg" in (installed.home / "figure" / "psvr-7.svg").read_text()
