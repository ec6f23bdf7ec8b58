"""A new module is private unless it is listed here, because the public names of a release must be kept for ever."""

from backend.settings import ROOT
from tests.released import interface
from tests.released.support import HERE, versions

DELIBERATELY_PUBLIC: dict[str, str] = {}
"""The public modules that no release has yet, each with the reason."""


def unreleased_public_modules():
    released = {
        name for x in versions("interface.txt") for name in interface.read(HERE / x / "interface.txt")
    }
    return {name for name in interface.public_modules(ROOT) if name.split(".")[0] != "ringcast"} - released


def test_a_new_module_is_private_or_deliberately_public():
    unlisted = sorted(unreleased_public_modules() - DELIBERATELY_PUBLIC.keys())
    assert not unlisted, (
        f"After the next release, every public name in {', '.join(unlisted)} would have to be kept. Move the module "
        "into a private package, or begin its name with an underscore. Export names for users from `ringcast`. "
        "If the module must be public, add it to DELIBERATELY_PUBLIC with the reason."
    )


def test_the_list_of_deliberately_public_modules_has_no_obsolete_entry():
    obsolete = sorted(DELIBERATELY_PUBLIC.keys() - unreleased_public_modules())
    assert not obsolete, f"Remove from DELIBERATELY_PUBLIC what is released, private or gone: {obsolete}"
