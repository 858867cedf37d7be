"""Decides where a run starts, and whether the stored progress can be trusted."""
