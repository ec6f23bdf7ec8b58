"""The checker: it plays seeded cases, compares their deliveries with a model, and shrinks the first that fails.

`generate` makes cases, `model` says what they owe, `play` runs them, `findings` compares the two, `shrink` makes a
failing case small, and `search` joins these steps. `exhaustive` tries all schedules and all small networks.
`report` does a whole `task`: it splits the task into `jobs`, sums their results, and counts the `budget` of messages.
"""
