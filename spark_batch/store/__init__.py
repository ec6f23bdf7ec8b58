"""Opens a result folder on a disk or in an S3 store, and admits one writer at a time."""
