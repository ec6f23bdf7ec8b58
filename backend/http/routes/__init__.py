"""Contains the HTTP and WebSocket routes, with one module for each kind of resource."""
