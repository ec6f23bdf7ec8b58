"""Tests for import cycles. The contract in importlinter.toml compares siblings, so it misses a cycle through the `__init__`
of their package.
"""

import grimp
import networkx as nx
import pytest


@pytest.mark.slow
def test_no_module_imports_itself_through_others():
    packages = ("ringcast", "engine", "backend", "spark_batch", "docs_site", "tools")
    imports = grimp.build_graph(*packages, cache_dir=None)
    graph = nx.DiGraph({name: imports.find_modules_directly_imported_by(name) for name in imports.modules})
    assert graph.has_edge("engine.sweeps", "engine.sweeps.document")
    assert [part for part in nx.strongly_connected_components(graph) if len(part) > 1] == []
