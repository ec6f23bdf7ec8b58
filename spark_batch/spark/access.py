"""Keeps the machine's other users out of a local Spark session and of the test cluster.

Spark's ports accept code from anybody who can connect, and every user can connect to loopback. So the ports demand a
secret. It never goes on a command line, which every user can read. Spark hides it in its logs and web UIs.
"""

import os
import secrets
from contextlib import suppress
from itertools import pairwise
from typing import Any

import psutil

from spark_batch.spark.masters import addresses, is_local, is_on_this_machine

MASTER_CLASS = "org.apache.spark.deploy.master.Master"
SECRET_VARIABLE = "_SPARK_AUTH_SECRET"
"""The variable from which Spark's master, workers and executors read the secret."""
CLUSTER_SETTINGS = {
    "spark.authenticate": "true",
    "spark.master.rest.enabled": "false",  # the REST server and the web UIs never ask for the secret
    "spark.ui.killEnabled": "false",
    "spark.master.ui.decommission.allow.mode": "DENY",
}


def new_secret() -> str:
    """Return a random secret."""
    return secrets.token_hex(32)


def client_settings(secret: str) -> dict[str, str]:
    """Return the settings with which a driver uses this secret."""
    return {"spark.authenticate": "true", "spark.authenticate.secret": secret}


def protect(conf: Any, master: str) -> None:
    """Add the settings that protect a new session to the SparkConf of a Java that is already running."""
    defaults = {
        "spark.ui.killEnabled": "false",
        # For a Connect server in this Java. PySpark's own token reaches only a Java that starts afterwards.
        "spark.connect.authenticate.token": os.environ.get("SPARK_CONNECT_AUTHENTICATE_TOKEN")
        or new_secret(),
        "spark.connect.grpc.binding.address": "127.0.0.1",
    }
    if is_local(master):
        defaults |= client_settings(new_secret())
    elif secret := cluster_secret(master):
        conf.setAll(list(client_settings(secret).items()))  # any other secret is meant for another cluster
    for name, value in defaults.items():
        conf.setIfMissing(name, value)


def cluster_secret(master: str) -> str | None:
    """Return the secret of this user's test cluster at the address `master`, or None if there is no such cluster.

    The secret comes from the master's process. A file could outlive the cluster, and `--dir` may put it anywhere.
    """
    if not (master.startswith("spark://") and is_on_this_machine(master)):
        return None
    port_options = {("--port", str(port)) for _, port in addresses(master)}
    user = psutil.Process().username()
    for process in psutil.process_iter():
        with suppress(psutil.Error):
            words = process.cmdline()
            if MASTER_CLASS in words and port_options & set(pairwise(words)) and process.username() == user:
                return process.environ().get(SECRET_VARIABLE)
    return None
