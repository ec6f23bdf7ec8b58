"""Knows the earlier formats of sweep folders and of exported Parquet files. This package is their only door.

`formats` has a record of what each format lacks, and `detection` finds the format of a folder. Rows cannot be converted
where the definition of a metric has changed, so `definition_warnings` has a table of warnings about such metrics.
`removed_metrics` has the successors of the metrics that only stored rows still have. The other modules
restore a stored sweep's list of metrics.

Converting rows and summaries needs Arrow, which the engine must not import, so `backend.jobs.earlier` is the second half
of the door. Both halves convert in memory, and never change a stored file.
"""
