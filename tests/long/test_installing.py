"""Tests that every installation method gives the whole product. A failed installation fails the test.

The git URL has what is committed. The wheel and the sdist have the files as they are.
"""

import re
import subprocess
import sys
import tomllib
from urllib.parse import quote

import pytest

from tests.environment import Environment, built_wheel, succeed, tools_from_index, uv_pip
from tools.console import ROOT
from tools.parts import LOCK


@pytest.fixture(scope="module", params=["git", "wheel"])
def installed(request, tmp_path_factory):
    environment = Environment(tmp_path_factory.mktemp(request.param))
    source = f"git+file://localhost{quote(str(ROOT))}" if request.param == "git" else built_wheel().as_uri()
    environment.install(f"ringcast[spark] @ {source}", locked=False)
    return environment


def test_an_installed_package_serves_its_prebuilt_web_files(installed):
    installed.check_parts()


def test_a_browser_sees_a_publication_arrive_with_and_without_the_server(installed):
    installed.check_browser("/", "/page/")


def test_the_python_example_runs(installed):
    installed.check_example()
    installed.check_sweep_in_own_session()


def test_an_installed_package_runs_a_spark_sweep_of_a_plugin_protocol(installed):
    installed.check_plugin_sweep()


@pytest.fixture(scope="module")
def sdist(tmp_path_factory):
    folder = tmp_path_factory.mktemp("sdist")
    code = "import sys, tools.build_backend as backend; print(backend.build_sdist(sys.argv[1]))"
    return folder / succeed(sys.executable, "-c", code, folder, cwd=ROOT).split()[-1]


def test_the_wheel_and_the_sdist_suit_a_package_index(sdist, tmp_path):
    programs = tools_from_index(tmp_path, "twine", "readme-renderer[md]", "trove-classifiers")
    assert succeed(programs / "twine", "check", "--strict", built_wheel(), sdist).count("PASSED") == 2
    # twine checks neither the classifiers nor the links.
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    known = succeed(programs / "python", "-m", "trove_classifiers").splitlines()
    assert set(project["classifiers"]) <= set(known)
    page = succeed(programs / "python", "-m", "readme_renderer", ROOT / project["readme"])
    assert "ringcast" in page
    assert re.findall(r'(?:href|src)="(?!https://|#)[^"]*', page) == []


def test_the_unpacked_sdist_installs_without_changing_its_folder(sdist, tmp_path):
    """As pip installs an sdist: it unpacks it, and then does what `pip install .` does."""
    succeed("tar", "xf", sdist, cwd=tmp_path)
    folder = tmp_path / sdist.name.removesuffix(".tar.gz")

    def contents():
        return {path for path in folder.rglob("*") if "__pycache__" not in path.parts}

    before = contents()
    installed = Environment(tmp_path)
    installed.install(str(folder), locked=True)
    assert contents() == before
    installed.check_parts()
    refused = subprocess.run(
        [installed.ringcast, "bench"], env=installed.env, capture_output=True, text=True, check=False
    )
    assert 'pip install "matplotlib>=' in refused.stderr


@pytest.mark.parametrize(
    "platform", ["x86_64-manylinux_2_34", "aarch64-manylinux_2_34", "aarch64-apple-darwin"]
)
def test_locked_packages_have_wheels_for_every_supported_platform(tmp_path, monkeypatch, platform):
    """pyspark has no wheel anywhere, but nothing in it is compiled."""
    monkeypatch.setenv("MACOSX_DEPLOYMENT_TARGET", "14.0")
    target = [f"--target={tmp_path}", f"--python-platform={platform}", "--python-version=3.15"]
    wheels = ["--only-binary=:all:", "--no-binary=pyspark"]
    uv_pip("install", "--dry-run", "--no-deps", *target, *wheels, "-r", LOCK)
