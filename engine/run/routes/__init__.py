"""Describes routing entries, and how a subscription or a broker's migration has changed them, for the pictures."""
