"""Scenarios and reports that a program has pickled with a released version still load."""

import base64
import pickle

from tests.released.support import each, within


@each("pickles.json")
def test_a_pickled_model_keeps_its_values_and_gets_the_defaults_of_new_fields(version, name, then):
    model = pickle.loads(base64.b64decode(then["pickle"]))  # noqa: S301
    now = model.model_dump(mode="json", by_alias=True, warnings="error")
    assert within(now, then["json"]) == then["json"]
    assert model == type(model).model_validate(now)
