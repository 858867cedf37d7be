"""Copies a topic into a new one: each key goes to the partition where a Java producer puts it.

`python copy_topic.py BOOTSTRAP OLD NEW` is `python -m copartition.copy -P java BOOTSTRAP OLD NEW`.
Run it again, and it copies what came since.
"""

import runpy
import sys
from importlib.util import find_spec

if find_spec("copartition") is None:
    sys.exit("copy_topic.py needs copartition: pip install 'CHECKOUT/python[copy]'")
sys.argv[1:1] = ["-P", "java"]
runpy.run_module("copartition.copy", run_name="__main__")
