"""The native module has this one. With this file, `import` and editors find it by its name."""

import sys

from copartition._native import assign

sys.modules[__name__] = assign
