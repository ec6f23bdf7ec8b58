"""This package contains the benchmarks, the papers' figures and the studies of claims. The server does not need it."""
