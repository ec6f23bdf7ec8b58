"""Saves and restores the arrays of the compiled engine as bytes, which only the same version of the program can read."""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from engine.compiled.kernel import MOMENT_OF, NEED_WORDS, NOTING, WORDS
from engine.compiled.simulator import CompiledSimulator
from engine.core.message_copy import MessageCopy

LEFT_OUT = {
    "trace",
    "traced",
    "watched",
    "notes",
    "scopes",
    "surveyed",
    "addresses",
    "steps",
    "offset",
    "streams",
    "ratio_guide",
}
"""Arrays that only serve a reader or a single call, or follow from network and seed."""
_BLOCK_BYTES = 65_536


def save(sim: CompiledSimulator) -> dict[str, Any]:
    """Return a checkpoint of a network whose nodes are static. The checkpoint shares lists with the simulator."""
    # `words` buffers the input of the digest. Only its used part is saved.
    arrays = sim.net._asdict() | {"words": sim.net.words[: sim.k[WORDS]]}
    return {
        "alive": sim.alive,
        "works": sim.works,
        "digest": sim.digest,
        "delayed": [copy.as_plain() for copy in sim.delayed],
        "delayed_publications": sim.delayed_publications,
        "arrays": {name: (x.shape, _nonzero_blocks(x)) for name, x in arrays.items() if name not in LEFT_OUT},
        "columns": [column.saved() for column in sim.columns],
    }


def load(sim: CompiledSimulator, saved: dict[str, Any]) -> None:
    """Restore a checkpoint into a new simulator of the same protocol, seed and network."""
    sim.alive, sim.works, sim.digest = saved["alive"], saved["works"], saved["digest"]
    arrays = {
        name: _from_blocks(blocks, shape, getattr(sim.net, name).dtype)
        for name, (shape, blocks) in saved["arrays"].items()
    }
    # `save` has cut the digest's buffer `words` to its used part, so give it free room again.
    room = max(len(sim.net.words) - len(arrays["words"]), arrays["k"][NEED_WORDS])
    arrays["words"] = np.pad(arrays["words"], (0, room))
    arrays["k"][NOTING : MOMENT_OF + 1] = 0  # the notes belong to their reader
    sim.net, sim.structure_valid = sim.net._replace(**arrays), False
    copies = [MessageCopy.from_plain(sim.spec, copy) for copy in saved["delayed"]]
    sim.set_delayed(copies, saved["delayed_publications"])
    for column, data in zip(sim.columns, saved["columns"], strict=True):
        column.restore(data)
    sim.watch(*sim.watching)


def _nonzero_blocks(array: NDArray[Any]) -> dict[int, bytes]:
    """Return the blocks of the array's bytes that are not all zero, by their offset.

    Tables with an entry for each pair of nodes are mostly zero, and take no memory until they are written or copied.
    """
    data = array.reshape(-1).view(np.uint8)
    blocks = ((offset, data[offset : offset + _BLOCK_BYTES]) for offset in range(0, len(data), _BLOCK_BYTES))
    return {offset: block.tobytes() for offset, block in blocks if block.any()}


def _from_blocks(blocks: dict[int, bytes], shape: tuple[int, ...], dtype: np.dtype[Any]) -> NDArray[Any]:
    """Return a new array that has the blocks from `_nonzero_blocks`, and is zero elsewhere."""
    array = np.zeros(shape, dtype)
    data = array.reshape(-1).view(np.uint8)
    for offset, block in blocks.items():
        data[offset : offset + len(block)] = np.frombuffer(block, np.uint8)
    return array
