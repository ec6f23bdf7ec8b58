"""Rewords remedies for the editor in the web UI, whose user has buttons instead of commands, files and packages."""

IN_EDITOR = {
    "`ringcast check` shows": "Press Check to see",
    "Install that package, or put the module into the plug-in's folder": (
        "The editor has one file and cannot install packages. Copy the code that you need into this file"
    ),
    "Put other code below `if __name__ == '__main__':`": "Remove the call that exits",
    "docs/your-own-protocol.md": "the guide “Write your own protocol” in the documentation",
    "docs/declared-protocols.md": "the chapter on declared protocols in the documentation",
}


def for_editor(remedy: str) -> str:
    """Return the remedy, with advice on commands and files replaced by advice that fits the editor."""
    for general, own in IN_EDITOR.items():
        remedy = remedy.replace(general, own)
    return remedy
