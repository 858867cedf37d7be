# Written by `cargo xtask generate` from python/backend/.
"""The package's PEP 517 build backend: maturin's, after a check that Rust is installed.

Without Rust, maturin would download a whole toolchain without asking.
"""

import os
import shutil
import sys

from maturin import *  # noqa: F403

if shutil.which("cargo") is None:
    sys.exit("copartition needs Rust, but cargo is not on PATH: install it from https://rustup.rs")

# macOS 27 can refuse a library that Rust has stripped. A checkout turns stripping off in
# `.cargo/config.toml`, but the source distribution does not have that file.
if sys.platform == "darwin":
    os.environ.setdefault("CARGO_BUILD_RUSTFLAGS", "-Cstrip=none")

# Otherwise maturin warns that pyproject.toml names a build backend other than maturin.
os.environ["MATURIN_NO_MISSING_BUILD_BACKEND_WARNING"] = "1"
