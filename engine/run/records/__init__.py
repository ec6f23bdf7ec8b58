"""This package records what happens while a run is simulated: deliveries, legitimacy and recoveries."""
