"""Keeps the abbreviations of flags that argparse accepted in a release, and that newer flags have made ambiguous."""

ABBREVIATIONS = {
    "check": {"--e": "--exercise", "--ex": "--exercise", "--pr": "--promise", "--pro": "--promise"},
    "run": {
        "--c": "--columns",
        "--h": "--help",
        "--he": "--help",
        "--p": "--plugin",
        "--ra": "--range",
    },
    "serve": {"--p": "--port"},
    "topology": {"--c": "--columns", "--h": "--help", "--he": "--help"},
}


def expanded(argv: list[str]) -> list[str]:
    """Return a command and its arguments, with the full flags in place of these abbreviations."""
    flags = ABBREVIATIONS.get(argv[0], {}) if argv else {}
    end = argv.index("--") if "--" in argv else len(argv)  # the words after `--` are not flags
    words = (word.partition("=") for word in argv[:end])
    return [flags.get(name, name) + equals + value for name, equals, value in words] + argv[end:]
