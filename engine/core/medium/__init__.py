"""This package simulates the shared radio medium: air time, collisions, carrier sense, and the bytes that radios count.

Both engines run this code, each from its own `frames_in_flight`. The settings come from the models in `engine.radios`.
"""
