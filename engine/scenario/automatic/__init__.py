"""Chooses every setting that a scenario omits, from its network, its radio and its protocol.

No other code chooses a setting, so a document gives the same run on the command line, in Python, in a sweep and in the
web UI. The choices depend on each other in this order:

1. `../automatic_radio.py`: the radio that the network's data call for.
2. `../automatic_area.py`: the size of a generated network. `Scenario` imports these two to build its network.
   An omitted field of movement is then the area of that network.
3. `rate.py` and `traffic.py`: the rate and the start of the traffic, the warm-up and the duration.
   `start_up.py` estimates when the protocol is ready, and `traces.py` lets traces wait for that.
   `shared_times.py` gives compared runs the times of the run that is ready last.
4. `parameters.py` and `link_selection.py`: the protocol's timers, route metric, roles and thresholds.

`engine.run.setup.settled` applies the first three steps.
The last two steps count in the periods that `control_load.py` chooses.

A part of a scenario holds an automatic value like any other, but its `model_fields_set` lists only the written fields
(`engine.documents.written`). Documents are serialised from that set, and every set-up chooses all other values again.
So an automatic value never enters a document, and follows every later edit.
`record.py` lists the values for reports and stored runs, and `rivals.py` refuses to compare runs with different rates.
"""
