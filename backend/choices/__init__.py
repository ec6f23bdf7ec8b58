"""Tells the set-up panel of the web UI whether a chosen scenario can start, and what has to change if it cannot.

No rule about what can start is written here. The engine and the limits of a session decide that; this package puts their
refusals into a student's words, and finds a remedy that they accept.
"""
