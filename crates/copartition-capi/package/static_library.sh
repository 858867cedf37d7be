#!/bin/sh
# Makes libcopartition.a from cargo's static library, for systems with ELF files such as Linux.
# `cargo xtask` and CMakeLists.txt run this.
#
# cargo's library exports Rust's whole runtime, so a program could link no second Rust library. This one
# is a single object that exports only the functions of the header.
#
# usage: static_library.sh HEADER CARGOS_LIBRARY RESULT
set -eu
header=$1 built=$2 result=$3

# Rust's own tools read the files of every processor. A distribution's Rust may come without them.
rust=$(dirname "$("${RUSTC:-rustc}" --print target-libdir)")
if [ -x "$rust/bin/rust-lld" ] && [ -x "$rust/bin/rust-objcopy" ]; then
    export LD_LIBRARY_PATH="$rust/../..${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
    link() { "$rust/bin/rust-lld" -flavor gnu "$@"; }
    edit() { "$rust/bin/rust-objcopy" "$@"; }
else
    link() { ld "$@"; }
    edit() { objcopy "$@"; }
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
sed -n '/^typedef/d; s/^[a-z][^(]*[ *]\(cop_[a-z0-9_]*\)(.*/\1/p' "$header" >"$work/functions"
sed 's/^/--undefined=/' "$work/functions" >"$work/roots"

# Section groups are dissolved, since a program's linker would replace ours by another Rust library's
# group of the same name.
link -r --force-group-allocation "@$work/roots" -o "$work/copartition.o" "$built"
# No C linker uses the copy of the code in LLVM's own format.
edit --keep-global-symbols="$work/functions" --strip-debug \
    --remove-section=.llvmbc --remove-section=.llvmcmd "$work/copartition.o"

# Drop the parts of Rust's standard library that we never call: with -static, glibc warns about their
# getaddrinfo and getpwuid_r. LLVM's linker would also drop the tables for unwinding, so this needs a GNU
# linker for the library's processor.
if ld.bfd -r --gc-sections "@$work/roots" -o "$work/used.o" "$work/copartition.o" 2>"$work/errors"; then
    # The linker keeps the undefined symbols of the dropped code, and turns weak ones into required ones.
    # Only those are stripped: debuggers and profilers show the names of the defined ones.
    nm --defined-only --portability "$work/used.o" | cut -d ' ' -f 1 >"$work/defined"
    edit --strip-unneeded --keep-symbols="$work/defined" "$work/used.o" "$work/copartition.o"
else
    echo "note: libcopartition.a keeps its unused code: $(head -n 1 "$work/errors")" >&2
fi

ar rcsD "$work/libcopartition.a" "$work/copartition.o"
mkdir -p "$(dirname "$result")"
cp "$work/libcopartition.a" "$result"
