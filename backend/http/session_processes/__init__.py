"""Runs each session in an operating-system process of its own, the session process.

Theory of operation. The server has one process for the web UI, the catalogue and the sweeps, and one for each session.
Each of these runs the whole application and gets requests as messages (`backend.http.inside`). `process_host` passes a
request to the process that its route declares. `process` starts a session process, talks to it over a `pipe`, and ends it
if it hangs. `backend.http.session_program` runs in that process, with a memory limit. All processes share one database,
which has the sessions that are not in memory. `workers` uses the same kind of process for requests without a session.

Where processes cannot be started, as in a browser, the same application hosts the sessions itself.
"""
