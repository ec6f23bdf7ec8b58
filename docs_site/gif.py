"""Joins a folder of PNG frames into a looping GIF: `python -m docs_site.gif FOLDER FILE`.

A single frame and a FILE that ends in `.png` give a still picture with a palette.
"""

import sys
from pathlib import Path

from PIL import Image

FRAME_MS, LAST_FRAME_MS = 100, 2000
COLOURS, STILL_COLOURS = 47, 160
SAMPLES = 8


def join(folder: Path, file: Path) -> None:
    """Write the PNG frames of a folder as a GIF. They share one palette, so that only changed pixels are stored."""
    frames = [Image.open(path).convert("RGB") for path in sorted(folder.glob("*.png"))]
    width, height = frames[0].size
    samples = Image.new("RGB", (width, height * SAMPLES))
    for i in range(SAMPLES):
        samples.paste(frames[i * len(frames) // SAMPLES], (0, i * height))
    colours = COLOURS if len(frames) > 1 else STILL_COLOURS
    palette = samples.quantize(colours, Image.Quantize.MAXCOVERAGE, kmeans=1)
    first, *rest = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames)
    durations = [FRAME_MS] * len(rest) + [LAST_FRAME_MS]
    first.save(file, save_all=True, append_images=rest, duration=durations, loop=0, optimize=True)


if __name__ == "__main__":
    join(Path(sys.argv[1]), Path(sys.argv[2]))
