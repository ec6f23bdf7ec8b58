"""Tests that the pydantic models of version 2.2.0, which are now derived from typed dictionaries, still work."""

import json
import pickle
from importlib import import_module
from pathlib import Path

import pytest
from pydantic import BaseModel, TypeAdapter, ValidationError
from typing_extensions import is_typeddict

from backend._compat.http_models import as_model
from engine.run._measure import figure_types, report_types
from engine.run.code import _types as _code_types
from engine.run.report import run_report
from engine.run.why import _types as _why_types
from tests.engine.support import document_of, play, publish, subscribe

pytestmark = pytest.mark.filterwarnings("ignore:backend.http.* is deprecated:DeprecationWarning")

RELEASED = {
    "code_answer": "SourceFile CodePlace ProtocolSource FileLines FieldValue MessageValue RuleOutput VariableChange "
    "StateCell StateRow StateColumn StateTable RuleCall StepTrace MessageInFlight InFlight Verdict "
    "VerdictAnswer",
    "run_figures": "HealingFigures Figures ComparisonFigures",
    "run_report": "Part ReportedDelivery ReportedSend ReportedPublication ReportedCounts ReportedLayer ReportedPart "
    "ReportedTime ReportedFault ReportedStabilisation ReportedCommand ReportedRing ReportedTravel "
    "ReportedTotal ReportedBusiest ReportedRadios ReportedRadioUse Report",
    "why_answer": "WhyEntry MessageHop WhyHop WhyRow WhyNetwork Why OriginMessage Origin LayerMessages",
}


@pytest.mark.parametrize("module", RELEASED)
def test_each_released_class_is_a_pydantic_model(module):
    old = import_module(f"backend.http.{module}")
    assert [name for name in RELEASED[module].split() if not issubclass(getattr(old, name), BaseModel)] == []


@pytest.mark.slow
def test_the_report_model_has_nested_attributes_and_rejects_unknown_keys():
    from backend.http.run_report import Report, ReportedSend

    events = [subscribe("1"), publish("0", 20)]
    document = run_report(play(document_of("flooding", {"kind": "line", "n": 2}, events, 21)))
    report = Report.model_validate(document)
    assert report.publications[0].delivered["1"].hops == 1
    assert report.publications[0].sends[0].from_ == "0"
    assert report.travel is None
    assert report.model_dump(by_alias=True) == document
    assert pickle.loads(pickle.dumps(report)) == report  # noqa: S301
    assert ReportedSend(t=1, from_="a", to=None, fields={}).model_dump(by_alias=True)["from"] == "a"
    with pytest.raises(ValidationError, match="Extra inputs"):
        Report.model_validate(document | {"unknown": 1})


def test_the_report_model_reads_a_report_of_version_2_2_0_and_dumps_it_unchanged():
    from backend.http.run_report import Report

    stored = (Path(__file__).parent / "2.2.0" / "report.json").read_text("utf-8")
    report = Report.model_validate_json(stored)
    assert (report.engine, report.delay_s, report.delivery.missed) == ("2.2.0", None, None)
    assert json.loads(report.model_dump_json(by_alias=True)) == json.loads(stored)
    assert Report(**dict(report)) == report


@pytest.mark.parametrize("module", RELEASED)
def test_no_model_requires_a_key_that_version_2_2_0_lacked(module):
    old = import_module(f"backend.http.{module}")
    keys = json.loads((Path(__file__).parent / "2.2.0" / "http.json").read_text("utf-8"))
    for name in keys.keys() & RELEASED[module].split():
        fields = getattr(old, name).model_fields
        required = {field.alias or key for key, field in fields.items() if field.is_required()}
        assert required <= set(keys[name]), name


@pytest.mark.parametrize("module", [_code_types, figure_types, report_types, _why_types])
def test_each_field_of_a_model_keeps_its_declared_description(module):
    def descriptions(schema):
        return {key: field.get("description") for key, field in schema["properties"].items()}

    for declared in filter(is_typeddict, vars(module).values()):
        expected = descriptions(TypeAdapter(declared).json_schema())
        assert descriptions(as_model(declared).model_json_schema()) == expected


def test_the_models_keep_their_defaults_and_base_classes():
    from backend.http.why_answer import MessageHop, WhyHop, WhyRow

    row = WhyRow(node="a", state="arrived", t=0.5, way=[0])
    assert (row.kind, row.about, row.entry) == ("", [], None)
    assert issubclass(WhyHop, MessageHop)
