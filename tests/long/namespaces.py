"""Builds a multi-hop network from network namespaces. Nothing in it is connected to an interface of the machine.

Each host has one interface, `mesh0`. As with a radio, a frame that a host sends reaches only its neighbours: a filter in
the namespace `air` copies it to each of them.
"""

import os
import subprocess
from contextlib import contextmanager


def run(*command, given=None):
    done = subprocess.run(command, input=given, text=True, capture_output=True, check=False)
    assert done.returncode == 0, f"{command}: {done.stderr}"


class Namespaces:
    def __init__(self, links):
        self.links = {frozenset(link) for link in links}
        self.hosts = sorted({k for link in links for k in link})
        self.air = self.name("air")

    def name(self, k):
        return f"ringcast-test-{os.getpid()}-{k}"

    def inside(self, k):
        """The beginning of a command that runs on host k."""
        return ["ip", "netns", "exec", self.name(k)]

    def build(self):
        for name in (self.air, *map(self.name, self.hosts)):
            run("ip", "netns", "add", name)
        for k in self.hosts:
            port = f"link add name port{k} type veth peer name mesh0 netns {self.name(k)}"
            run("ip", "-n", self.air, "-batch", "-", given=f"{port}\nlink set dev port{k} addrgenmode none\n")
            run("ip", "-n", self.air, "link", "set", "dev", f"port{k}", "up")
            run("tc", "-n", self.air, "qdisc", "add", "dev", f"port{k}", "ingress")
            lines = ["link set dev lo up", "link set dev mesh0 addrgenmode none"]
            lines += [f"addr add fe80::{k + 1}/64 dev mesh0 nodad", "link set dev mesh0 up", ""]
            run("ip", "-n", self.name(k), "-batch", "-", given="\n".join(lines))
        for k in self.hosts:
            self._connect(k, first=True)

    def set_link(self, a, b, *, works):
        """Cut or restore a link. No interface goes down, so the hosts are not told."""
        (self.links.add if works else self.links.remove)(frozenset((a, b)))
        self._connect(a)
        self._connect(b)

    def _connect(self, k, *, first=False):
        """Install the tc filter that copies host k's frames to its current neighbours, replacing any earlier filter."""
        port = ("dev", f"port{k}", "ingress")
        if not first:
            subprocess.run(["tc", "-n", self.air, "filter", "del", *port], check=False, capture_output=True)
        neighbours = [w for w in self.hosts if frozenset((k, w)) in self.links]
        copies = [word for w in neighbours for word in f"action mirred egress mirror dev port{w}".split()]
        if copies:
            run("tc", "-n", self.air, "filter", "add", *port, "u32", "match", "u32", "0", "0", *copies)


@contextmanager
def namespaces(links):
    assert os.geteuid() == 0, "network namespaces need root"
    network = Namespaces(links)
    try:
        network.build()
        yield network
    finally:
        for name in (network.air, *map(network.name, network.hosts)):
            subprocess.run(["ip", "netns", "delete", name], check=False, capture_output=True)
