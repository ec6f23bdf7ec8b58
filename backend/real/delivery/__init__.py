"""Delivers an application's messages between real nodes: topics, long payloads, QoS 1 and retained messages."""
