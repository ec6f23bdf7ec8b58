"""Implements the HTTP server: the ASGI application, its routes, its request guards and its error responses."""
