"""This package drives either engine, and reads its state: snapshots, copies of publications and the radios' energy."""
