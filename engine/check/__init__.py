"""The checker: it plays seeded cases, compares their deliveries with a model, and shrinks the first that fails.

`generate` makes cases, `model` says what they owe, `play` runs them, `findings` compares the two, `shrink` makes a
failing case small, and `search` joins these steps. `report` does a whole `task`, with its `budget` of messages.
"""
