"""Reads the load commands of 64-bit Mach-O files, the programs and libraries of macOS."""

import struct
from collections.abc import Iterator

# These constants are defined in <mach-o/loader.h>.
MAGIC = b"\xcf\xfa\xed\xfe"
HEADER_SIZE = 32
MH_DYLIB = 0x6
MH_BUNDLE = 0x8
LC_SYMTAB = 0x2
LC_LOAD_DYLIB = 0xC


def load_commands(file: bytes, kind: int) -> Iterator[bytes]:
    """Yields the load commands of one kind. A file in another format has none."""
    if not file.startswith(MAGIC):
        return
    [count] = struct.unpack_from("<I", file, 16)
    offset = HEADER_SIZE
    for _ in range(count):
        command, size = struct.unpack_from("<2I", file, offset)
        if command == kind:
            yield file[offset : offset + size]
        offset += size


def linked_libraries(file: bytes) -> Iterator[str]:
    """Yields the paths of the libraries that a file loads."""
    for command in load_commands(file, LC_LOAD_DYLIB):
        [name_offset] = struct.unpack_from("<I", command, 8)
        yield command[name_offset:].rstrip(b"\0").decode()


def is_misaligned_library(file: bytes) -> bool:
    """Returns whether macOS 27 refuses a library because its string table is not 8-byte aligned."""
    if not file.startswith(MAGIC):
        return False
    [file_type] = struct.unpack_from("<I", file, 12)
    if file_type not in (MH_DYLIB, MH_BUNDLE):
        return False
    [symbol_table] = load_commands(file, LC_SYMTAB)
    [stroff] = struct.unpack_from("<I", symbol_table, 16)
    return stroff % 8 != 0
