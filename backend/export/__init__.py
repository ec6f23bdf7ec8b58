"""This package writes what is shown outside the playground: a run as an SVG picture, and a folder for a static host."""
