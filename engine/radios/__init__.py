"""This package contains the radio models, which decide who receives a frame, at what power, and after what delay."""
