"""Simulates one run of a scenario on either engine, applies its commands, measures it, and reports the results.

Start with `run`. The modules, by purpose:

Controlling a run
    run                    `Run`: advances time, applies commands and takes snapshots
    state                  everything that can be read from a run without advancing it
    snapshot               converts a simulation to plain data and back
    sharing                the engine version and plug-ins that a share link records
    batch                  many runs of one scenario with different seeds and parameters
    worst_start            searches for initial states from which recovery is slow

Setting a run up
    setup                  builds the simulation of a scenario
    engine_choice          estimates whether the compiled engine finishes a run sooner
    checks                 checks that protocol, network, parameters and events fit together
    link_selection         the thresholds and the timeout that keep routes on good links
    weak_links             the note about that selection, and warnings about nodes behind weak links
    sizes, memory          the automatic sizes of tables, and the memory that a run needs
    chosen_nodes           the nodes that a parameter such as `brokers` selects
    topics                 numbers the channels, filters and events, and records who subscribes

Simulating
    simulation             what judges and views can read, on either engine
    compiled_simulation    the simulation on the compiled engine
    environment            applies commands to links, losses, movement and applications
    live_network, losses   the present nodes and links, and the loss rate of each link
    movement               the positions of mobile nodes, and which nodes are in range
    neighbour_slots        reuses neighbour slots in large mobile networks
    inputs                 the values that the engine writes into the inputs of layers
    depth_limit            the automatic limit on the depth of a tree
    tree_setup             holds subscriptions back until the first tree is complete
    plugin_mistakes        attributes an error during a run to a plug-in's file and line

Measuring
    legitimacy             counts the wrong variables of each layer
    recoveries             the duration and cost of the recovery from each fault
    outlook                whether the protocol promises to recover from the present faults
    link_measurement       whether nodes are still finding out which links are good enough
    deliveries             who should have received each publication, and who did
    copies                 where the copies of a publication are at the moment
    delivery_states        whether a delivery is in transit, stored, arrived or missed
    _books                 the delivery ratio, and the final state of every pair of a publication and a subscriber
    _untraced              when the hops and transmissions of publications are unknown
    energy                 the bytes, air time and energy of each node
    _window                the counts after the warm-up, or in any other window of time
    _percentiles           percentiles of the delay
    metrics                the metrics that sweeps and batches offer
    figures                the few metrics by which runs are compared side by side

Presenting
    report                 builds the run report
    views                  the data for the socket, the inspector and the report
    hunt                   the classroom game in which an audience looks for a hidden fault
    code/                  which lines ran in a step, for the Code view
    why/                   explains a missed publication or the origin of a value

Compatibility
    deprecated, deprecated_simulation    the members that `Run` and `Simulation` had in earlier versions
"""
