"""Tests the wheel after installing it into an otherwise empty environment.

tests/long/test_installing.py covers the installation methods of pip, a browser and Spark.
"""

import subprocess
from pathlib import Path

import pytest

from tests.environment import Environment, built_wheel

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Environment:
    environment = Environment(tmp_path_factory.mktemp("installed"))
    environment.install_with_uv(built_wheel())
    return environment


def test_the_installed_package_serves_the_web_ui_the_standalone_file_and_the_manual(
    installed: Environment,
) -> None:
    installed.check_parts()


def test_the_python_example_runs_with_the_installed_package(installed: Environment) -> None:
    installed.check_example()


def test_a_study_finds_its_stored_data_in_the_installed_package(installed: Environment) -> None:
    assert "(83.8–91.2)" in installed.run(installed.ringcast, "study", "contikimac")


def test_the_installed_package_has_a_py_typed_marker(installed: Environment) -> None:
    package = Path(installed.run(installed.python, "-c", "import ringcast; print(ringcast.__file__)")).parent
    assert package.is_relative_to(installed.folder)
    assert (package / "py.typed").is_file()


@pytest.mark.parametrize(("command", "package"), [("sweep", "pyspark"), ("bench", "matplotlib")])
def test_an_installed_command_says_how_to_install_its_missing_optional_dependency(
    installed: Environment, command: str, package: str
) -> None:
    done = subprocess.run(
        [installed.ringcast, command],
        cwd=installed.home,
        env=installed.env,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 2
    assert f'"{package}' in done.stderr.partition("pip install")[2]


def test_the_installed_package_loads_an_original_of_an_earlier_version(installed: Environment) -> None:
    code = (
        "from backend.workbench import originals; from engine.plugins.load import from_source; "
        "print(from_source('mine.py', originals.read('mpl', 0x56C14341), ())[-1].name)"
    )
    assert installed.run(installed.python, "-c", code) == "my-mpl\n"
