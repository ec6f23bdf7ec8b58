"""Tests that creating the application is cheap, because each session process creates its own."""

from fastapi import FastAPI
from fastapi.dependencies import utils
from starlette.testclient import TestClient

from backend.http.app import create_app
from backend.settings import Settings


def test_creating_an_application_reuses_the_routes_without_analysing_them_again(tmp_path, monkeypatch):
    analysed, analyse = [], utils.analyze_param

    def note(**options):
        """Record that FastAPI analyses a route's parameter, and analyse it."""
        analysed.append(options["param_name"])
        return analyse(**options)

    monkeypatch.setattr(utils, "analyze_param", note)
    FastAPI(
        docs_url=None, redoc_url=None
    )  # every application builds its own route for the OpenAPI description
    built_in = analysed.copy()
    analysed.clear()
    app = create_app(Settings(data=tmp_path, processes=False, compile_ahead=False))
    with TestClient(app, base_url="http://localhost") as http:
        assert http.post("/api/sessions", json={"example": "psvr-fig5"}).status_code == 201
    assert analysed == built_in
