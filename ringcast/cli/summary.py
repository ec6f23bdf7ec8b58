"""Words a run's report, misses and costs as the summary that `ringcast run` prints on a terminal."""

import shutil
import sys
import textwrap
from collections.abc import Iterable, Iterator, Mapping, Sequence
from operator import itemgetter
from typing import NamedTuple

from engine.core.declare import ProtocolSpec
from engine.documents.field_types import as_printable
from engine.documents.wording import enumerated, plural
from engine.run.measure.causes.kinds import CAUSES
from engine.run.measure.causes.misses import Misses, count_causes
from engine.run.measure.costs import Cost, bytes_by_layer, layer_title
from engine.run.measure.report_types import Report, ReportedFault

_LABEL_WIDTH = 11
_MAX_WIDTH = 110


class Row(NamedTuple):
    """A line of the summary. Without a label, it continues the line above. A command is never wrapped."""

    label: str
    text: str
    is_command: bool = False


def print_rows(rows: Iterable[Row]) -> None:
    """Print the rows on standard output, without control characters, and wrapped to the terminal's width."""
    width = min(max(shutil.get_terminal_size().columns - 1, 40), _MAX_WIDTH) - _LABEL_WIDTH
    encoding = sys.stdout.encoding or "utf-8"
    for label, text, is_command in rows:
        # A name that the terminal cannot show must not fail a run whose report has been written.
        text = as_printable(text).encode(encoding, "replace").decode(encoding)
        # A number stays on one line with its unit, and a value with its name.
        text = text.replace(" s ", "\0s ").replace(" s,", "\0s,").replace(" %", "\0%").replace(" = ", "\0=\0")
        lines = [text] if is_command else textwrap.wrap(text, width, break_on_hyphens=False)
        for k, line in enumerate(lines):
            print(f"{'' if k else label:<{_LABEL_WIDTH}}" + line.replace("\0", " "))
    sys.stdout.flush()


def labelled(label: str, texts: Iterable[str]) -> list[Row]:
    """Return a row for each text, with the label in the first row."""
    return [Row("" if k else label, text) for k, text in enumerate(texts)]


def results(report: Report, protocol: ProtocolSpec, misses: Misses, costs: Sequence[Cost]) -> list[Row]:
    """Return the rows that say what ran, what was delivered, what it cost, and how long healing took."""
    return [
        *_setting(report, protocol),
        *labelled("Delivered", _deliveries(report, misses)),
        *labelled("Cost", _cost(report, costs)),
        *labelled("Healing", _healing(report, protocol)),
    ]


def _seconds(value: float) -> str:
    """Format a time with at most three decimals, or with three digits if it is shorter than a second."""
    return f"{value:.3g} s" if value < 1 else f"{value:,.3f}".rstrip("0").rstrip(".") + " s"


def _value(value: object) -> str:
    """Format the value of a setting."""
    if isinstance(value, list | tuple):
        return f"[{', '.join(value)}]"
    return f"{value:.10g}" if isinstance(value, float) else str(value)


def _setting(report: Report, protocol: ProtocolSpec) -> Iterator[Row]:
    """Yield the rows that say what ran."""
    scenario = report["scenario"]
    if scenario.get("name"):
        yield Row("Scenario", scenario["name"])
    automatic = report["automatic"]
    params = [
        f"{key} = {value}"
        for key, value in scenario["protocol"]["params"].items()
        if f"protocol.params.{key}" not in automatic
    ]
    yield Row("Protocol", f"{protocol.title} with {', '.join(params) or 'its default parameters'}")

    radio, mobility = scenario["radio"], scenario["mobility"]["kind"]
    network = [plural(len(report["radio_use"]["nodes"]["node"]), "node"), f"radio {radio['kind']}"]
    network += [f"MAC {radio['mac']}"] if "mac" in radio else []
    network += [f"loss {radio['loss']:g}"] if radio.get("loss") else []
    network += [f"mobility {mobility}"] if mobility != "static" else []
    yield Row("Network", ", ".join(network))
    if automatic:
        values = (f"{path.removeprefix('protocol.params.')} = {_value(x)}" for path, x in automatic.items())
        yield Row("Automatic", ", ".join(values))

    time = _seconds(report["end_s"])
    if report["end_s"] < round(scenario["duration_s"], 9):
        time += f" of the scenario's {_seconds(scenario['duration_s'])}"
    yield Row("Simulated", f"{time}, seed {scenario['seed']}, digest {report['digest']}")
    if warmup := report.get("warmup"):
        yield Row("", f"deliveries and cost leave out the warm-up of {_seconds(warmup['until_s'])}")
    if compared := scenario.get("compare"):
        yield Row("", f"only the main run; the browser also shows {plural(len(compared), 'compared run')}")


def _deliveries(report: Report, misses: Misses) -> Iterator[str]:
    """Yield the delivery ratio with the states of the other pairs, the largest cause of the misses, and the delay."""
    counts, delay = report["delivery"], report["delay_s"]
    publications, out_of_reach = plural(counts["publications"], "publication"), counts["out_of_reach"]
    if not counts["publications"]:
        yield "nothing was published" + (" after the warm-up" if report.get("warmup") else "")
    elif not counts["expected"]:
        yield f"no delivery was expected: {publications}, but no reachable subscriber"
    else:
        # Rounding down keeps "100 %" for runs that have delivered everything.
        share = 1000 * counts["delivered"] // counts["expected"] / 10
        yield f"{counts['delivered']:,} of {counts['expected']:,} expected deliveries ({share:g} %), from {publications}"
    others = {
        "missed": counts["missed"],
        "still stored": counts["kept"],
        "still in transit": counts["on_its_way"],
    }
    if any(others.values()):
        yield ", ".join(f"{count:,} {state}" for state, count in others.items() if count) + _largest_cause(
            misses
        )
    if counts["after_end"]:
        yield f"of the deliveries, {counts['after_end']:,} arrived after the end"
    if out_of_reach["pairs"]:
        yield (
            f"not counted: {out_of_reach['pairs']:,} to subscribers out of reach ({out_of_reach['delivered']:,} arrived)"
        )
    if delay["p50"] is not None and delay["max"] is not None:
        scope = ", including the subscribers out of reach" if out_of_reach["delivered"] else ""
        yield f"median delay {_seconds(delay['p50'])}, longest delay {_seconds(delay['max'])}{scope}"


def _largest_cause(misses: Misses) -> str:
    """Return the clause that names the obstacle at which the most misses stopped, if there are any."""
    name, count = max(count_causes(misses).items(), key=itemgetter(1))
    return f"; largest cause: {count:,} stopped at {CAUSES[name].obstacle} ({name})" if count else ""


def _cost(report: Report, costs: Sequence[Cost]) -> Iterator[str]:
    """Yield the transmissions and the bytes that were sent, and the layer that sent the most bytes."""
    total = report["radio_use"]["total"]
    sent = (
        f"{plural(sum(report['transmissions'].values()), 'transmission')}, {plural(total['bytes'], 'byte')}"
    )
    published = total["publication_bytes"]
    yield sent if published is None else f"{sent} ({published:,} for publications)"
    if costs:
        layer, size = max(bytes_by_layer(costs).items(), key=itemgetter(1))
        title = layer_title(layer, (cost.message for cost in costs if cost.layer == layer))
        yield f"most expensive layer: {title}, {plural(size, 'byte')} ({100 * size / total['bytes']:.0f} %)"


def _healing(report: Report, protocol: ProtocolSpec) -> Iterator[str]:
    """Yield the healing time, which counts from the last fault or else from the start-up, and what qualifies it."""
    if not report["legitimacy"]:
        yield "not measured, because no layer of this protocol has a judge"
        return
    stabilisation = report["stabilisation"]
    healing = stabilisation["healing"]
    if healing.get("faults_last"):
        yield "not measured, because the faults last until the end of the run"
        return
    faults = [episode for episode in stabilisation["faults"] if episode["kind"] != "subscription"]
    k = max(k for k, episode in enumerate(faults) if episode["t"] == healing["t"])
    earlier, last, later = faults[:k], faults[k], faults[k + 1 :]
    time = healing["layers"]["all"]["seconds"]
    if not protocol.is_wholly_judged:
        yield f"not measured, because the top layer has no judge; the layers' times after {_cause(last)}:"
    elif time is None:
        yield f"not healed within {_seconds(report['end_s'] - last['t'])} after {_cause(last)}"
    else:
        yield f"{_seconds(time)}{'' if stabilisation['final'] else ' (not final)'} after {_cause(last)}"
    times = {name: healing["layers"][name]["seconds"] for name in report["legitimacy"]}
    yield ", ".join(f"{name} {'not healed' if s is None else _seconds(s)}" for name, s in times.items())
    if last["kind"] == "fault" and (joined := last.get("joined")):
        yield f"the recovery includes later changes of subscriptions ({_commands(joined)})"
    if total := healing["missed"]:
        own = last["missed"] + last["kept"] + last["on_its_way"]
        others = f" ({total:,} with all related and later faults)" if total > own else ""
        yield f"missed meanwhile: {own:,} of the expected deliveries{others}"
    yield from _earlier_faults(earlier)
    if later:
        yield f"the report also has the times of {plural(len(later), 'later fault')}"
    if (
        (latest := stabilisation["faults"][-1]) is not faults[-1]
        and protocol.is_wholly_judged
        and latest["layers"]["all"]["seconds"] is None
    ):
        yield f"not counted: a change of subscriptions at {_seconds(latest['t'])}, which had not settled by the end"
    yield from _relapses(report, last["t"])


def _commands(counts: Mapping[str, int]) -> str:
    """List commands as a scenario spells them."""
    return enumerated(do if n == 1 else f"{n:,} {do} commands" for do, n in counts.items())


def _cause(episode: ReportedFault) -> str:
    """Name what opened the episode."""
    commands = _commands(episode["caused_by"])
    if episode["kind"] == "fault":
        return f"the last fault ({commands} at {_seconds(episode['t'])})"
    return f"the start-up ({f'with {commands}' if commands else 'no fault'})"


def _earlier_faults(episodes: Sequence[ReportedFault]) -> Iterator[str]:
    """Yield how many faults came before the last fault, if any."""
    if count := sum(episode["kind"] == "fault" for episode in episodes):
        yield f"the report also has the times of {plural(count, 'earlier fault')}"


def _relapses(report: Report, fault_s: float) -> Iterator[str]:
    """Yield how many relapses followed the last fault, if any."""
    stabilisation = report["stabilisation"]
    if relapses := [relapse for relapse in stabilisation["relapses"] if relapse["t"] > fault_s]:
        are_more = stabilisation["relapses_left_out"] and relapses == stabilisation["relapses"]
        count = f"{'at least ' if are_more else ''}{plural(len(relapses), 'relapse')}"
        lasts = "; a relapse lasted until the end" if relapses[-1]["seconds"] is None else ""
        yield f"not counted: {count} caused by random losses or mobile nodes{lasts}"
