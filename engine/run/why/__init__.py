"""This package explains why a publication reached some subscribers late or not at all. Its entry point is `answer.why`."""
