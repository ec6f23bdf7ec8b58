"""What the pickers of the web UI ask before a run starts: whether a choice can start, and what has to change if not.

No rule about what can start is written here. The engine and the limits of a session decide that; this package puts their
refusals into a student's words, and finds a way out that they accept.
"""
