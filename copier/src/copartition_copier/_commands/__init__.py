"""What the copier does for its arguments: a copy, `--check`, or `--check --dry-run`."""
