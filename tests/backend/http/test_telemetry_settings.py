"""The server starts in an environment that configures OpenTelemetry for other programs."""

import os
import subprocess
import sys

import pytest


@pytest.mark.slow
def test_a_propagator_that_is_not_installed_is_ignored_and_stays_in_the_environment():
    program = "import os, backend.http.errors, fastapi; print(os.environ['OTEL_PROPAGATORS'])"
    environment = os.environ | {"OTEL_PROPAGATORS": "tracecontext,b3"}
    output = subprocess.check_output([sys.executable, "-c", program], env=environment, text=True)
    assert output == "tracecontext,b3\n"
