"""Answers questions about a session's past, such as why a subscriber missed a publication, by replaying it."""
