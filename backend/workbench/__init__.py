"""Loads and checks the code from the editor, and reports its errors. That code runs only in the web UI's sandbox."""
