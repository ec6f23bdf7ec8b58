"""The checker simulates random test cases, compares their deliveries with a model, and shrinks the first failing case.

`generate` makes the cases, `model` computes the deliveries that they require, `play` simulates them, and `findings`
compares the two. `shrink` makes a failing case small, and `search` joins these steps. `exhaustive` tries all schedules and
all small networks. `report` runs a whole `task`: it splits the task into `jobs`, sums their results, and compares the
number of messages with the `budget`.
"""
