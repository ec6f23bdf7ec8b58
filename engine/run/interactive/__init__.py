"""This package answers what the playground asks of a run: previews, moments, messages in flight and the hunt."""
