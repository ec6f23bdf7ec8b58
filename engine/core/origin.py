"""Records where a plug-in's protocol comes from, and names the packages whose code never belongs to a plug-in."""

import sys
from dataclasses import dataclass
from pathlib import PurePath

RINGCAST = {"backend", "engine", "ringcast"}
STANDARD_LIBRARY = sys.stdlib_module_names - {"__main__"}


@dataclass(frozen=True)
class Origin:
    """The file and source line of a plug-in's declaration, and the hash of its source.

    text: the source of a plug-in file as it was loaded. Empty for a protocol that Python code has registered.
    in_editor: whether it runs in the editor of the web UI, which stops message storms early and gives its own advice.
    modules: the other files that a plug-in file imports from its folder, each as its relative path and its source.
    """

    path: str
    line: int
    digest: str
    text: str = ""
    in_editor: bool = False
    modules: tuple[tuple[str, str], ...] = ()

    @property
    def file(self) -> str:
        """The name of the file, without the folders of this machine."""
        return PurePath(self.path).name

    @property
    def texts(self) -> dict[str, str]:
        """The source of the plug-in's file and of its other modules, by their full paths."""
        folder = PurePath(self.path).parent
        return {self.path: self.text} | {str(folder / file): text for file, text in self.modules}
