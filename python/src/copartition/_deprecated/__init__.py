"""The deprecated names, which programs still use."""
