"""Contains what runs in Spark's Python workers, and the code that sends Ringcast and its plug-ins there."""
