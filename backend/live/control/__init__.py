"""Carries out the requests that viewers send over the WebSocket, such as commands, undo and share links."""
