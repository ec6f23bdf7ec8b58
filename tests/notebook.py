"""Runs the example notebook. `python -m tests.notebook` also rewrites its stored outputs."""

import ast
import base64
import io
import json
import linecache
import tempfile
from contextlib import chdir, redirect_stdout
from pathlib import Path
from typing import Any

import matplotlib
import matplotlib.pyplot as plt
import pandas as pd

NOTEBOOK = Path(__file__).parents[1] / "docs/notebooks/a-sweep.ipynb"
FORMS = {"text/plain": "__repr__", "text/html": "_repr_html_", "image/svg+xml": "_repr_svg_"}


def executed() -> tuple[dict[str, Any], dict[str, Any]]:
    """Run all code cells, and return the notebook with its new outputs, and its variables."""
    matplotlib.use("agg")
    plt.close("all")
    notebook, scope = json.loads(NOTEBOOK.read_text("utf-8")), {"__name__": "__main__"}
    cells = [cell for cell in notebook["cells"] if cell["cell_type"] == "code"]
    with pd.option_context("display.width", 120, "display.max_columns", 20):  # whatever the terminal
        for count, cell in enumerate(cells, 1):
            cell |= {"execution_count": count, "outputs": _outputs(cell, count, scope)}
    return notebook, scope


def _outputs(cell: dict[str, Any], count: int, scope: dict[str, Any]) -> list[dict[str, Any]]:
    """Run a cell, and return its outputs in Jupyter's format: printed text, the value of the last line, and figures."""
    source, path = "".join(cell["source"]) + "\n", f"<{cell['id']}>"
    linecache.cache[path] = (len(source), None, source.splitlines(keepends=True), path)  # as IPython does
    code = ast.parse(source)
    last = code.body.pop().value if isinstance(code.body[-1], ast.Expr) else None
    with redirect_stdout(io.StringIO()) as printed:
        exec(compile(code, path, "exec"), scope)
        value = last and eval(compile(ast.Expression(last), path, "eval"), scope)  # noqa: S307
    outputs: list[dict[str, Any]] = []
    if text := printed.getvalue():
        outputs.append({"output_type": "stream", "name": "stdout", "text": text.splitlines(keepends=True)})
    if value is not None:
        shown = {form: getattr(value, name)() for form, name in FORMS.items() if hasattr(value, name)}
        data = {form: text.splitlines(keepends=True) for form, text in shown.items() if text}
        outputs.append(
            {"output_type": "execute_result", "execution_count": count, "data": data, "metadata": {}}
        )
    for number in plt.get_fignums():
        plt.figure(number).savefig(png := io.BytesIO(), format="png", metadata={"Software": None})
        data = {"image/png": base64.b64encode(png.getvalue()).decode(), "text/plain": ["<Figure>"]}
        outputs.append({"output_type": "display_data", "data": data, "metadata": {}})
    plt.close("all")
    return outputs


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder, chdir(folder):
        NOTEBOOK.write_text(json.dumps(executed()[0], indent=1, ensure_ascii=False) + "\n", "utf-8")
