"""Groups the commands by task, for `ringcast --help` and for the manual."""

import shutil
import textwrap

from ringcast.cli.commands import COMMANDS

GROUPS = {
    "Get started": ("serve", "run", "link", "protocols"),
    "Run experiments": ("sweep", "figure", "study", "worst"),
    "Write and test a protocol": ("new", "check", "compile"),
    "Inspect networks, links and documents": ("topology", "unlink", "schema"),
    "Teach and host": ("lesson", "page", "list", "end"),
    "Run on real nodes": ("testbed", "node", "key"),
    "Test Ringcast itself": ("bench", "cluster"),
}
"""Each command is in one group. The common commands come first."""

_ABOUT = "See, break and measure publish/subscribe protocols for ad-hoc networks."
_FIRST_STEP = "Try `ringcast run same-fault-psvr`. Every command has --help."


def overview() -> str:
    """Return the text of `ringcast --help` between the usage and the options, wrapped as argparse wraps its text."""
    width = max(shutil.get_terminal_size().columns - 2, 40)
    parts = [textwrap.fill(_ABOUT, width), textwrap.fill(_FIRST_STEP, width)]
    for title, names in GROUPS.items():
        rows = (
            textwrap.fill(
                COMMANDS[name].help, width, initial_indent=f"    {name:<11}", subsequent_indent=" " * 15
            )
            for name in names
        )
        parts.append("\n".join([f"{title}:", *rows]))
    return "\n\n".join(parts)
