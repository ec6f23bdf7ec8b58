"""Processes that play sessions.

Theory of operation. The server has one process for the page, the catalogue and the sweeps, and one for each session.
Each of these runs the whole application and is asked by messages (`backend.inside`). `division` passes a request to the
process that its route declares. `process` starts one, talks to it over a `pipe`, and ends it if it hangs.
`backend.http.player` runs there, with a limit of memory. All use one database: what a process lacks in memory is there.

Where processes cannot be started, as in a page, the same application plays the sessions itself.
"""
