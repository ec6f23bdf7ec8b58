"""This package contains the layers that protocols share. Each reads the layers below it, and writes only its own state.

All rules use the same names. `st` is the state of all nodes, with the parameters in `st.par`, and `net` sends messages.
`v` is the node that runs the rule, `m` is the message, and `j` is the neighbour slot of its sender. A node is "behind
slot j" if the route to it leads through that neighbour.

A judge counts the values that differ from the ground truth (`truth`). The functions `facts` and `table` describe a node
for the inspector of the web UI.
"""
