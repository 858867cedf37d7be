"""Tests the checks of `macho.py`, which no correct release would make fail."""

import struct

import macho
import pytest


def make_library(file_type: int, stroff: int) -> bytes:
    """Returns the header of an arm64 library with an LC_LOAD_DYLIB and an LC_SYMTAB command."""
    commands = struct.pack("<6I32s", 0xC, 56, 24, 0, 0, 0, b"/usr/lib/libSystem.B.dylib")
    commands += struct.pack("<6I", 0x2, 24, 4096, 3, stroff, 64)
    return struct.pack("<8I", 0xFEEDFACF, 0x100000C, 0, file_type, 2, 80, 0, 0) + commands


@pytest.mark.parametrize("file_type", [6, 8], ids=["dylib", "bundle"])
def test_the_string_table_must_start_at_a_multiple_of_8(file_type: int) -> None:
    assert macho.is_misaligned_library(make_library(file_type, stroff=4148))
    assert not macho.is_misaligned_library(make_library(file_type, stroff=4152))


def test_linked_libraries_are_listed() -> None:
    library = make_library(6, stroff=4152)
    assert list(macho.linked_libraries(library)) == ["/usr/lib/libSystem.B.dylib"]


@pytest.mark.parametrize("file", [b"", b"\x7fELF"])
def test_other_formats_are_passed_over(file: bytes) -> None:
    assert not macho.is_misaligned_library(file)
    assert list(macho.linked_libraries(file)) == []
