"""The data types, the stored progress and the terminal, which all other subpackages use."""
