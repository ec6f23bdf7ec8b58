"""The package as others install it: a wheel, in an environment that has nothing else.

tests/long/test_installing.py has pip and its ways, a browser and Spark.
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


def test_it_serves_the_page_its_file_and_the_documentation(installed: Environment) -> None:
    installed.check_parts()


def test_the_python_example_runs(installed: Environment) -> None:
    installed.check_example()


def test_the_package_is_typed(installed: Environment) -> None:
    package = Path(installed.run(installed.python, "-c", "import ringcast; print(ringcast.__file__)")).parent
    assert package.is_relative_to(installed.folder)
    assert (package / "py.typed").is_file()


@pytest.mark.parametrize(("command", "extra"), [("sweep", "spark"), ("bench", "research")])
def test_a_missing_extra_is_named_with_the_command(installed: Environment, command: str, extra: str) -> None:
    done = subprocess.run(
        [installed.ringcast, command],
        cwd=installed.home,
        env=installed.env,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 2
    assert f".whl[{extra}]'" in done.stderr


def test_it_has_the_forwards_of_earlier_versions(installed: Environment) -> None:
    code = (
        "import engine.batch, engine.world.scenario; from engine.api import Run; print(Run.report.__name__)"
    )
    assert installed.run(installed.python, "-c", code) == "report\n"
