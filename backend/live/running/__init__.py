"""Runs one session as a task, which simulates its tracks at the chosen speed, steps and seeks."""
