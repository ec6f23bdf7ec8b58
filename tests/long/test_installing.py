"""Every way of installing gives the whole product. What cannot be installed is a failure.

The git URL has what is committed. The wheel and the sdist have the files as they are.
"""

import subprocess
import sys

import pytest

from tests.environment import Environment, built_wheel, succeed
from tools.console import ROOT


@pytest.fixture(scope="module", params=["git", "wheel"])
def installed(request, tmp_path_factory):
    environment = Environment(tmp_path_factory.mktemp(request.param))
    source = f"git+file://localhost{ROOT}" if request.param == "git" else built_wheel().as_uri()
    environment.install(f"ringcast[spark] @ {source}", locked=False)
    return environment


def test_it_serves_all_parts(installed):
    installed.check_parts()


def test_a_browser_sees_a_publication_arrive_with_and_without_the_server(installed):
    installed.check_browser("/", "/page/")


def test_the_python_example_runs(installed):
    installed.check_example()
    installed.check_sweep_in_own_session()


def test_a_plugin_is_swept_on_spark(installed):
    installed.check_plugin_sweep()


def test_the_folder_of_the_sdist_installs_and_stays_as_it_was(tmp_path):
    """As pip installs an sdist: it unpacks it, and then does what `pip install .` does."""
    code = "import sys, tools.build_backend as backend; print(backend.build_sdist(sys.argv[1]))"
    name = succeed(sys.executable, "-c", code, tmp_path, cwd=ROOT).split()[-1]
    succeed("tar", "xf", name, cwd=tmp_path)
    folder = tmp_path / name.removesuffix(".tar.gz")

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
    assert 'pip install "matplotlib>=' in refused.stderr  # this user has no wheel
