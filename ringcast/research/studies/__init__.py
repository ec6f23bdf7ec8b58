"""Tests claims about protocols on many random cases. `ringcast.research.catalogue` declares these studies."""
