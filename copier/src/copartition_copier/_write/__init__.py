"""Places, sorts and checks the uncopied records, and writes them in transactions."""
