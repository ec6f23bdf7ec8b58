"""Starts and uses Spark itself: its Java, its master, its session, its errors and the queries for statistics."""
