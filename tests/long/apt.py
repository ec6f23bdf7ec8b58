"""Installs the system packages that the long tests need."""

import os
import subprocess


def install(what, *packages):
    """Install Debian's packages as root. For anybody else the test fails, with the command to run."""
    apt = ["apt-get", "install", "-y", "--no-install-recommends", *packages]
    assert os.geteuid() == 0, f"{what} is missing: sudo {' '.join(apt)}"
    for command in (["apt-get", "update"], apt):
        subprocess.run(command, stdin=subprocess.DEVNULL, check=True)
