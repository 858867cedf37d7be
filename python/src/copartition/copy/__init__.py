"""Copies a topic to a new one, and checks a copy: `python -m copartition.copy --help`."""
