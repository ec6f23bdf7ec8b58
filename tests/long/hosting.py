"""Runs a server behind Debian's nginx on loopback, with both set up in one folder from the text of docs/hosting.md.

`python -m tests.long.hosting [OPTIONS]` runs `ringcast bench classroom` through them.
"""

import getpass
import os
import re
import shlex
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
from contextlib import ExitStack, contextmanager
from pathlib import Path

import httpx2

from backend.server import certificate
from tests.backend.support import wait_for
from tests.long import apt
from tools.console import ROOT

PAGE = (ROOT / "docs" / "hosting.md").read_text("utf-8")
BIN = Path(sys.executable).parent
TEMPORARY = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")


def program(name, package):
    """Return the path of a program, after installing its Debian package if the program is missing."""
    path = f"{os.environ['PATH']}:/usr/sbin"
    if shutil.which(name, path=path) is None:
        apt.install(name, package)
    return shutil.which(name, path=path)


def free_ports(count):
    with ExitStack() as opened:
        return [
            opened.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
            for _ in range(count)
        ]


@contextmanager
def running(command, port, **options):
    """Start a process, yield once it listens on the port, and terminate it afterwards."""

    def listens():
        assert process.poll() is None, f"{command[0]} has ended"
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    with subprocess.Popen(command, stdout=subprocess.DEVNULL, **options) as process:
        try:
            wait_for(listens, command[0], 120)
            yield
        finally:
            process.terminate()


class Hosting:
    """The set-up of docs/hosting.md, with only names, ports, paths and users changed."""

    def __init__(self, folder):
        self.folder, (self.port, self.inner_port) = folder, free_ports(2)
        self.origin = f"https://localhost:{self.port}"
        self.url = f"{self.origin}/ringcast/"
        self.pem = folder / "certificate.pem"
        certificate.ensure(self.pem, {"localhost"})
        self.tls = ssl.create_default_context(cafile=self.pem)
        self.data = folder / "lib" / "data"
        self.data.parent.mkdir()
        (folder / "bin").symlink_to(
            BIN
        )  # the page does not quote paths, and that of the clone may contain spaces
        self.here = {
            "cs.example.edu": "localhost",
            "listen 443": f"listen 127.0.0.1:{self.port}",
            "8000": self.inner_port,
            "/etc/ssl/ringcast/fullchain.pem": self.pem,
            "/etc/ssl/ringcast/privkey.pem": self.pem,
            "/opt/ringcast/bin": folder / "bin",
            "/var/lib/ringcast": folder / "lib",
            "/var/backups/ringcast": folder / "backups",
            "/etc/ringcast.env": folder / "ringcast.env",
            "/var/log/nginx": folder,
            "/run/": f"{folder}/",
            "user www-data;": "user root;" if os.geteuid() == 0 else "",
            " ringcast: ": f" {getpass.getuser()}: ",
        }

    def block(self, heading, number=0):
        """A block of code below a heading of the page."""
        section = PAGE.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
        text = re.findall(r"```\w+\n(.*?)```", section, re.DOTALL)[number]
        return re.sub("|".join(map(re.escape, self.here)), lambda found: str(self.here[found[0]]), text)

    def shell(self, heading, number=0):
        """Run a block and return its output. The caller stops and starts the server."""
        script = "systemctl() { :; }\n" + self.block(heading, number)
        return subprocess.check_output(["sh", "-ec", script], text=True, cwd=self.folder)

    def server(self, **env):
        """Return a context manager that runs the systemd unit's command with its environment."""
        unit, file = self.block("The service", 1), self.folder / "ringcast.env"
        lines = re.findall(r"^Environment=(.*)", unit, re.MULTILINE)
        lines += file.read_text().split() if file.exists() else []
        settings = dict(line.split("=", 1) for line in lines) | {"RINGCAST_COMPILE_AHEAD": "0"} | env
        command = shlex.split(re.search(r"^ExecStart=(.*)", unit, re.MULTILINE)[1])
        return running(command, self.inner_port, env=os.environ | settings, cwd=self.data.parent)

    def nginx(self):
        own = "".join(f"\n{name}_temp_path {self.folder / name};" for name in TEMPORARY)
        file = self.folder / "nginx.conf"
        file.write_text(self.block("nginx").replace("\nhttp {", "\nhttp {" + own))
        return running(
            [program("nginx", "nginx"), "-e", "stderr", "-c", file, "-g", "daemon off;"], self.port
        )

    def client(self, source="127.0.0.1"):
        """Return an HTTP client that acts as the web UI in a browser with this source address."""
        transport = httpx2.HTTPTransport(verify=self.tls, local_address=source)
        return httpx2.Client(
            base_url=self.url, transport=transport, headers={"Origin": self.origin}, timeout=120
        )

    def bench(self, *options):
        """What `ringcast bench classroom` prints."""
        command = [BIN / "ringcast", "bench", "classroom", "--url", self.url, "--cacert", self.pem, *options]
        return subprocess.check_output(command, text=True)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        hosting = Hosting(Path(temporary))
        with hosting.server(), hosting.nginx():
            sys.stdout.write(hosting.bench(*sys.argv[1:]))
