"""Compares the records of two topics. Nothing here needs a broker."""
