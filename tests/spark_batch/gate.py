"""Keeps a sweep unfinished for as long as a test wants.

`python gate.py FILE tasks|waves ARGUMENT…` is `python -m spark_batch ARGUMENT…`, except that the chunks whose numbers
FILE lists wait: inside their Spark tasks, or on the driver before their waves, where they occupy no slot.
"""

import json
import sys
import time
from pathlib import Path


class Gate:
    """Controls which chunks a batch process holds back. `command` starts a process that obeys this gate."""

    def __init__(self, file, where):
        self.file = file
        self.command = [sys.executable, "-P", __file__, str(file), where]
        self.hold([])

    def hold(self, numbers):
        """Hold these chunks, and release all others."""
        part = self.file.with_suffix(".part")
        part.write_text(json.dumps(list(numbers)))
        part.replace(self.file)


def main(file, where):
    """Run `spark_batch`, patched so that the chunks listed in `file` wait in their "tasks" or before their "waves"."""
    from spark_batch import __main__ as command
    from spark_batch.driver import waves
    from spark_batch.executor import tasks

    def wait(numbers):
        while set(numbers) & set(json.loads(Path(file).read_text())):
            time.sleep(0.05)

    rows_task, play_wave = tasks.rows_task, waves.Waves._play_wave

    def gated_rows_task(*arguments):
        make = rows_task(*arguments)

        def task(chunks):
            def run(index):
                wait([number for number, _, _ in chunks])
                return make(chunks)(index)

            return run

        return task

    def gated_wave(self, wave, store):
        wait(wave)
        play_wave(self, wave, store)

    if where == "tasks":
        tasks.rows_task = gated_rows_task
    else:
        waves.Waves._play_wave = gated_wave
    return command.main()


if __name__ == "__main__":
    sys.exit(main(sys.argv.pop(1), sys.argv.pop(1)))
