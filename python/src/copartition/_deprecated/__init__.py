"""Deprecated functions and keywords, kept so that existing programs continue to work."""
