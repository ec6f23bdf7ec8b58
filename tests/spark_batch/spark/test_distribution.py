"""Tests a sweep with the PySpark of a Spark distribution, which is imported from zip files instead of being installed."""

import json
import os
import shutil
import sys
from pathlib import Path

import pyspark
import pytest

from spark_batch.spark.java import java_home, java_options
from tests.environment import succeed

SCRIPT = """
import json, sys
import pyspark, ringcast
from pyspark.sql import SparkSession

class MyFlood(ringcast.Protocol):
    def start(self):
        self.seen = set()

    def publish(self, p):
        self.flood(None, p)

    @ringcast.message
    def flood(self, sender, p: ringcast.Publication):
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)

if __name__ == "__main__":  # another test executes each class that it finds in a test's text
    spark = (
        SparkSession.builder.master("local[1]").config("spark.driver.extraJavaOptions", sys.argv[1])
        .config("spark.driver.host", "127.0.0.1").config("spark.ui.enabled", "false").getOrCreate()
    )
    events = [{"t": 0, "do": "subscribe", "node": "2", "channel": "a"}]
    events.append({"t": 6, "do": "publish", "node": "0", "channel": "a"})
    base = {"protocol": MyFlood, "topology": {"kind": "line", "n": 3}, "events": events, "duration_s": 9}
    axes = [{"path": "topology.n", "values": [3, 5]}]
    rows = ringcast.sweep(base=base, axes=axes, spark=spark, out="results").collect()
    spark.stop()
    print(json.dumps([pyspark.__file__, [[row["all_transmissions"], row["delivery_ratio"]] for row in rows]]))
"""


@pytest.mark.slow
@pytest.mark.covers("spark")
def test_a_class_from_a_script_is_swept_with_a_pyspark_from_zip_files(tmp_path):
    home = Path(pyspark.__file__).parent
    lib = shutil.copytree(home / "python" / "lib", tmp_path / "lib")
    (tmp_path / "study.py").write_text(SCRIPT)
    path = os.pathsep.join([*map(str, lib.glob("*.zip")), *filter(None, [os.environ.get("PYTHONPATH")])])
    env = os.environ | {"PYTHONPATH": path, "SPARK_HOME": str(home), "JAVA_HOME": str(java_home())}
    env |= {"PYSPARK_PYTHON": sys.executable, "SPARK_LOCAL_IP": "127.0.0.1"}
    file, rows = json.loads(succeed(sys.executable, "study.py", java_options(), cwd=tmp_path, env=env))
    assert Path(file).is_relative_to(lib / "pyspark.zip")
    assert rows == [[3, 1], [5, 1]]  # each node sends the publication once
    (stored,) = json.loads((tmp_path / "results/plugins.json").read_bytes())
    assert list(stored["sources"]) == ["study.py"]
