"""Divides the runs of a sweep into chunks. Chunks follow by arithmetic, so they are never listed.

A chunk has consecutive run numbers, and chunks are numbered in the order of their runs. The grid has several regions. Each
begins with a small chunk, so that the first results come soon and from all over the grid. The result folder keeps the plan:
a resumed sweep uses the same chunks.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from math import gcd

MAX_REGIONS = 2_000
"""The most regions that `Plan.fitting` tries. A plan has two regions for each slot of its cluster."""


@dataclass(frozen=True)
class Plan:
    """The division of a sweep's `runs` into `regions` of nearly equal length, and of each region into chunks.

    The first chunk of a region has `small` runs, and the other chunks have at most `size` runs.
    """

    runs: int
    size: int
    small: int
    regions: int

    @staticmethod
    def of(runs: int, per_chunk: int, per_small: int, regions: int) -> Plan:
        """Return a plan in which every number is at least 1, and the regions and small chunks fit into the runs."""
        regions = max(1, min(regions, runs))
        return Plan(runs, max(1, per_chunk), max(1, min(per_small, runs // regions)), regions)

    @staticmethod
    def fitting(runs: int, chunks: Mapping[int, tuple[int, int]]) -> Plan | None:
        """Reconstruct a plan from existing chunks, given by number as (first run, end). Return None if no plan fits."""
        if not chunks or (chunks.keys() == {0} and chunks[0][1] < runs):
            return None  # the small first chunk alone says nothing about the size of ordinary chunks
        lengths = sorted({end - first for first, end in chunks.values()})
        last_first = sorted(chunks, reverse=True)  # the last chunk refutes most candidates
        # Assume that the longest chunk has the ordinary size, and try each possible number of regions. Chunk 0 gives
        # the size of the small chunks; if it is missing, try every length that occurs.
        for regions in range(1, min(runs, MAX_REGIONS, last_first[0] + 1) + 1):
            for small in [chunks[0][1]] if 0 in chunks else lengths:
                plan = Plan.of(runs, lengths[-1], small, regions)
                if all(plan.has(number, chunks[number]) for number in last_first):
                    return plan
        return None

    def has(self, number: int, runs: tuple[int, int]) -> bool:
        """Whether there is a chunk with this number, and it consists of these runs: first and end (exclusive)."""
        try:
            return self.chunk(number) == runs
        except IndexError:
            return False

    def _begin(self, region: int) -> int:
        """Return the number of the first run of a region."""
        return self.runs * region // self.regions

    def _in_region(self, region: int) -> int:
        """The number of chunks in a region."""
        rest = self._begin(region + 1) - self._begin(region) - self.small
        # The small first chunk, plus the remaining runs divided by the chunk size and rounded up.
        return 1 + -(-max(0, rest) // self.size)

    def _firsts(self) -> list[int]:
        """Return the number of the first chunk of each region, followed by the total number of chunks."""
        numbers = [0]
        for region in range(self.regions):
            numbers.append(numbers[-1] + self._in_region(region))
        return numbers

    @property
    def chunks(self) -> int:
        """The number of chunks."""
        return self._firsts()[-1]

    def chunk(self, number: int) -> tuple[int, int]:
        """Return the first run and the exclusive end of a chunk. Raises IndexError if there is no such chunk."""
        first_chunks = self._firsts()
        if not 0 <= number < first_chunks[-1]:
            raise IndexError(number)
        region = next(r for r in range(self.regions) if number < first_chunks[r + 1])
        begin, end = self._begin(region), self._begin(region + 1)
        index_in_region = number - first_chunks[region]
        # A region consists of one small chunk, followed by chunks of the ordinary size.
        if index_in_region == 0:
            return begin, min(end, begin + self.small)
        start = begin + self.small + (index_in_region - 1) * self.size
        return start, min(end, start + self.size)

    def chunk_of(self, run: int) -> int:
        """Return the number of the chunk that contains a run."""
        region = next(r for r in range(self.regions) if run < self._begin(r + 1))
        offset = run - self._begin(region)
        return self._firsts()[region] + (0 if offset < self.small else 1 + (offset - self.small) // self.size)

    def firsts(self) -> list[int]:
        """Return the numbers of the small chunks at the start of each region, which are simulated first."""
        return self._firsts()[:-1]

    def order(self) -> Iterator[int]:
        """Yield all chunk numbers in the order of simulation: the small chunks, then the others, spread over the grid."""
        small_chunks = self.firsts()
        yield from small_chunks
        already_yielded, total = set(small_chunks), self.chunks
        # A golden-ratio stride spreads the chunks evenly; being coprime to the total, it visits each one once.
        stride = max(1, round(total * 0.381966))
        while gcd(stride, total) > 1:
            stride += 1
        for k in range(total):
            number = k * stride % total
            if number not in already_yielded:
                yield number
