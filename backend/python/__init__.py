"""What `import ringcast` does: from Python's objects to documents, and from a run back to Python's objects."""
