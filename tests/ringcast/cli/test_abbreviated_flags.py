"""No command accepts an abbreviated flag, because the next new flag could make the abbreviation ambiguous."""

from argparse import _SubParsersAction

import pytest

from ringcast import cli
from ringcast.research import bench
from spark_batch.__main__ import parser as spark_parser


def abbreviations(parser, command=()):
    """Yield (command, abbreviation, flag) for each flag of the parser and of its sub-commands."""
    flags = [flag for action in parser._actions for flag in action.option_strings]
    yield from ((command, flag[:-1], flag) for flag in flags if len(flag) > 3 and flag[:-1] not in flags)
    for action in parser._actions:
        if isinstance(action, _SubParsersAction):
            for name, child in action.choices.items():
                yield from abbreviations(child, (*command, name))


@pytest.mark.parametrize(
    "parsers",
    [
        pytest.param(lambda: [cli.parser()], id="ringcast"),
        pytest.param(lambda: [spark_parser()], id="spark"),
        pytest.param(lambda: map(bench.parser, (None, *bench.PARTS)), id="bench"),
    ],
)
def test_every_command_refuses_an_abbreviation_and_names_the_full_flag(parsers, capsys):
    cases = [(parser, *case) for parser in parsers() for case in abbreviations(parser)]
    assert len(cases) > 20
    for parser, command, short, flag in cases:
        with pytest.raises(SystemExit, match="2"):
            parser.parse_args([*command, short, "1"])
        (line,) = capsys.readouterr().err.splitlines()
        assert flag in line
        assert f"instead of {short};" in line


def test_the_error_lists_every_flag_that_may_be_meant(capsys):
    with pytest.raises(SystemExit, match="2"):
        cli.main(["run", "--ra=30"])
    assert capsys.readouterr().err == (
        "ringcast run: flags cannot be abbreviated: write --radio or --range instead of --ra; "
        "see ringcast run --help\n"
    )


@pytest.mark.parametrize("words", [["--", "--ra"], ["--report=--ra"]])
def test_a_value_may_look_like_an_abbreviation(words):
    assert "--ra" in map(str, vars(cli.parser(["run"]).parse_args(["run", *words])).values())
