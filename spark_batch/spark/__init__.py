"""Starts and uses Spark itself: its Java, its master, its session and its errors."""
