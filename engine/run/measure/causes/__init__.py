"""Gives each missed delivery one cause: the obstacle at which its publication stopped."""
