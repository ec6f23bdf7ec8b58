"""Answers `preview` requests, by simulating a publication, failure or move on a copy of the run."""
