"""The programs in `3.0.0/programs` follow the manual of that version, and must run unchanged but for `UPGRADES`.

Each program makes its own assertions. It runs in an empty folder, and gets the address of a server as its argument.
"""

import os
import re
import subprocess
import sys
import sysconfig

import pytest

from spark_batch.spark.java import JAVA_OPTIONS
from tests.backend.support import serving, settings_for
from tests.released.support import HERE, MODEL_CORRECTIONS, case, frozen

PROGRAMS = sorted(file.name.removesuffix(".py.txt") for file in HERE.glob("3.0.0/programs/*.py.txt"))
COMMANDS = frozen("3.0.0", "programs/commands.json")
UPGRADES = {
    "http_api": ('"duration_s": 10}})["error"]', '"duration_s": 0}})["error"]'),
    "python_automatic": (
        """try:
    ringcast.run(**scenario, duration_s=10)
except ringcast.ScenarioError as error:
    assert error.path == "duration_s"
else:
    raise AssertionError("a run that ends before its automatic start was accepted")
""",
        'assert any("duration_s" in text for text in ringcast.run(**scenario, duration_s=10).report["warnings"])',
    ),
}
"""The changelog's upgrade step for each program that `corrections.json` lists, as a replacement in its text."""


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    """The address of a server that offers the programs' lesson."""
    course = HERE / "3.0.0/lessons"
    with serving(
        settings_for(tmp_path_factory.mktemp("server"), lessons=course, master="local[1]")
    ) as server:
        yield f"http://127.0.0.1:{server.port}"


@pytest.mark.slow
@pytest.mark.parametrize("name", PROGRAMS)
def test_a_program_that_follows_the_manual_still_works(files_of, address, tmp_path, name):
    env = os.environ | {
        "PATH": os.pathsep.join([sysconfig.get_path("scripts"), os.environ["PATH"]]),  # for `ringcast`
        "PYTHONOPTIMIZE": "",  # which would remove the assertions
        "RINGCAST_DATA": str(tmp_path / "data"),
        "RINGCAST_MASTER": "local[1]",
        "SPARK_SUBMIT_OPTS": JAVA_OPTIONS,  # Java need not optimise its code for such a short program
        "XDG_DATA_HOME": str(tmp_path / "share"),  # for the key of real nodes
        "no_proxy": "127.0.0.1",
    }
    program = files_of("3.0.0") / f"programs/{name}.py"
    assert (name in UPGRADES) == (f"3.0.0 program {name}.py" in MODEL_CORRECTIONS)
    if name in UPGRADES:
        program.write_text(program.read_text("utf-8").replace(*UPGRADES[name]), "utf-8")
    command = [sys.executable, program, address]
    done = subprocess.run(
        command, cwd=tmp_path, env=env, input="", capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(
    "command", [case(command or "ringcast", command, slow="bench sweep cluster") for command in COMMANDS]
)
def test_the_help_of_a_command_has_its_documented_flags_and_choices(printed, command):
    words = re.findall(r"[\w-]+", printed(*command.split(), "--help"))
    assert set(COMMANDS[command]) <= set(words)
