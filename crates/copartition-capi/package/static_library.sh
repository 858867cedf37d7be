#!/bin/sh
# Builds libcopartition.a from cargo's static library, on systems that use ELF, such as Linux.
# `cargo xtask` and CMakeLists.txt run this script.
#
# Cargo's library exports the whole Rust runtime, so a program that links it cannot link a second
# Rust library. The output is a single object file that exports only the header's functions.
#
# usage: static_library.sh HEADER CARGO_LIBRARY OUTPUT
set -eu
header=$1 cargo_library=$2 output=$3

# Prefer Rust's own tools, which read object files of every CPU architecture. A distribution's Rust
# package may not include them.
rust=$(dirname "$("${RUSTC:-rustc}" --print target-libdir)")
if [ -x "$rust/bin/rust-lld" ] && [ -x "$rust/bin/rust-objcopy" ]; then
    export LD_LIBRARY_PATH="$rust/../..${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
    link() { "$rust/bin/rust-lld" -flavor gnu "$@"; }
    edit_object() { "$rust/bin/rust-objcopy" "$@"; }
else
    link() { ld "$@"; }
    edit_object() { objcopy "$@"; }
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# List the header's functions, and make a linker option for each that pulls it out of the archive.
sed -n '/^typedef/d; s/^[A-Za-z][^(]*[ *]\(cop_[a-z0-9_]*\)(.*/\1/p' "$header" >"$work/functions"
sed 's/^/--undefined=/' "$work/functions" >"$work/roots"

# Dissolve the section groups. Otherwise a program's linker would replace ours with another Rust
# library's group of the same name.
link -r --force-group-allocation "@$work/roots" -o "$work/copartition.o" "$cargo_library"
# Hide all other symbols, and remove the embedded LLVM bitcode, which no C linker uses.
edit_object --keep-global-symbols="$work/functions" --strip-debug \
    --remove-section=.llvmbc --remove-section=.llvmcmd "$work/copartition.o"

# Drop the parts of Rust's standard library that we never call: with -static, glibc warns about
# their use of getaddrinfo and getpwuid_r. LLVM's linker would also drop the unwind tables, so this
# step needs a GNU linker for the library's CPU architecture.
if ld.bfd -r --gc-sections "@$work/roots" -o "$work/used.o" "$work/copartition.o" 2>"$work/errors"; then
    # The linker keeps the undefined symbols of the dropped code, and turns weak ones into required
    # ones. Strip only the undefined symbols: debuggers and profilers show the defined ones.
    nm --defined-only --portability "$work/used.o" | cut -d ' ' -f 1 >"$work/defined"
    edit_object --strip-unneeded --keep-symbols="$work/defined" "$work/used.o" "$work/copartition.o"
else
    echo "note: libcopartition.a keeps its unused code: $(head -n 1 "$work/errors")" >&2
fi

ar rcsD "$work/libcopartition.a" "$work/copartition.o"
mkdir -p "$(dirname "$output")"
cp "$work/libcopartition.a" "$output"
