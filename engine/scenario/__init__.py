"""Defines the scenario document, expands its workload and fault storms into timed commands, and encodes share links."""
