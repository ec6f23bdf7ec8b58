"""Implements the HTTP server: the ASGI application, its routes, its request guards and its error responses."""

import os
from importlib import import_module

# FastAPI imports OpenTelemetry, which fails if this variable names a propagator that only other programs have installed.
if _propagators := os.environ.get("OTEL_PROPAGATORS"):
    try:
        import_module("fastapi")
    except ValueError:
        del os.environ["OTEL_PROPAGATORS"]
        try:
            import_module("fastapi")
        finally:
            os.environ["OTEL_PROPAGATORS"] = _propagators
