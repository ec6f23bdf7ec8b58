"""Loads and checks plug-ins, which add a user's own protocols to Ringcast, and explains their errors."""
