"""The C library: functions, constants and the layout of structs on a 64-bit machine."""

import os
import re

from surface import STAGE, assert_only_grows, output

CC = os.environ.get("CC", "cc")


def declarations(header):
    text = re.sub(r"/\*.*?\*/|^#.*?$|__extension__", " ", header, flags=re.DOTALL | re.MULTILINE)
    return " ".join(text.split())


def signatures(text):
    """Functions and callbacks, without the names of their parameters."""
    pattern = r"(?<=[;{}] )((?:typedef )?[\w *]+?(?:cop_\w+|\(\*cop_\w+\)))\(([^()]*)\);"
    for head, parameters in re.findall(pattern, text):
        types = (re.sub(r"(?<=[ *])\w+(?=$|\[)", "", it.strip()) for it in parameters.split(","))
        yield f"{head}({', '.join(it.strip() for it in types)})"


def measured(header, text):
    """Yields a name for the list, and the expression of C that gives its number."""
    macros = re.findall(r"^#define (COP_(?!VERSION)\w+) [^{\"]", header, re.MULTILINE)
    for name in macros + re.findall(r"\b(COP_\w+) = ", text):
        yield name, name
    for body, name in re.findall(r"typedef struct \{(.*?)\} (cop_\w+);", text):
        yield f"sizeof({name})", f"sizeof({name})"
        for kind, member in re.findall(r"([\w *]+?) ?\b(\w+)(?:\[\d+\])?;", body):
            yield f"{name}.{member}: {kind.strip()}, at", f"offsetof({name}, {member})"


def offered(prefix, folder):
    header = (prefix / "include/copartition.h").read_text("utf-8")
    text = declarations(header)
    lines = [*signatures(text)]
    lines += [f"#define {it}" for it in re.findall(r"^#define (cop_\w+|COP_\w+)", header, re.M)]
    lines += [f"type {it}" for it in re.findall(r"\b(cop_\w+);", text)]
    prints = (f'printf("{name} %ld\\n", (long)({it}));' for name, it in measured(header, text))
    # Their addresses make the linker look for each function.
    functions = ", ".join(f"(void *){it}" for it in re.findall(r"\b(cop_\w+)\(", text))
    (folder / "surface.c").write_text(
        "#include <copartition.h>\n#include <stdio.h>\n"
        f"void *functions[] = {{{functions}}};\nint main(void) {{ {' '.join(prints)} }}\n"
    )
    library = [f"-L{prefix}/lib", f"-Wl,-rpath,{prefix}/lib", "-lcopartition"]
    output(CC, f"-I{prefix}/include", "surface.c", "-o", "surface", *library, cwd=folder)
    return lines + output(folder / "surface").splitlines()


def test_c_keeps_its_symbols_and_layouts(tmp_path):
    assert_only_grows("c", offered(STAGE / "c", tmp_path))
