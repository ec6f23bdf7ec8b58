"""Bridges a real node and the MQTT 5 broker on its machine."""
