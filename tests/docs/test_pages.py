"""Each block of README.md and docs/ prints what it shows, and each link leads to a heading.

Pages are picked by name: `pytest tests/docs -k docs/columns/spark`. With `SNAPSHOTS=overwrite` in
front, what commands print now is written into the pages.
"""

import doctest
import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from difflib import unified_diff
from importlib.util import find_spec
from pathlib import Path
from textwrap import dedent
from typing import NamedTuple

import pytest

ROOT = Path(__file__).parents[2]
STAGE = Path(os.environ.get("COPARTITION_STAGE", ROOT / "target/stage")).absolute()

PAGES = {
    path.relative_to(ROOT).as_posix(): path.read_text("utf-8")
    for path in [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]
}

# Only their links are tested.
OTHER_PAGES = [
    path.relative_to(ROOT).as_posix()
    for pattern in ("*.md", "benches/**/*.md", "tests/README.md")
    for path in ROOT.glob(pattern)
]


class Block(NamedTuple):
    """A fenced block, and the text after its fence: a language, or a language and a source file."""

    page: str
    line: int
    fence: str
    text: str


def read_blocks(page: str) -> Iterator[Block]:
    line = 1
    for at, part in enumerate(PAGES[page].split("```")):
        if at % 2:
            yield Block(page, line, *part.split("\n", 1))
        line += part.count("\n")


BLOCKS = [block for page in PAGES for block in read_blocks(page)]
SHOWN_ONLY = {"text", "json", "toml", "properties", "make", "cmake", "yaml", "xml", "dockerfile"}
SESSIONS = dict.fromkeys(block.page for block in BLOCKS if block.fence == "python")
# Only `cargo xtask test --all` installs these packages, and runs the blocks that import them.
SKIPPED_MODULES = set() if os.environ.get("COPARTITION_ALL") == "true" else {"dask", "ray"}
RUN_ALONE = [block for block in BLOCKS if block.fence not in {"python", "rust", *SHOWN_ONLY}]


@pytest.mark.parametrize(
    "block", RUN_ALONE, ids=lambda it: f"{it.page}:{it.line}:{it.fence.partition(' ')[0]}"
)
def test_block_prints_what_it_shows(block: Block, tmp_path: Path) -> None:
    match block.fence.split(" "):
        case [_, program]:
            shown, came = excerpt(block.text, program)
        case ["console"]:
            shown, came = console(block.text)
        case ["js"]:
            shown, came = javascript(block.text)
        case ["java"]:
            shown, came = java(block.text, tmp_path)
        case ["go"]:
            shown, came = go(block.text, tmp_path)
        case ["c"]:
            shown, came = c_program(block.text, tmp_path, "CC", "cc", "c23")
        case ["cpp"]:
            shown, came = c_program(block.text, tmp_path, "CXX", "c++", "c++23")
        case ["sh"]:
            shown, came = beside_the_c_example(block.text, tmp_path)
        case _:
            pytest.fail(f"no test runs blocks of {block.fence!r}", pytrace=False)
    if came != shown and block.fence == "console" and os.environ.get("SNAPSHOTS") == "overwrite":
        page = ROOT / block.page
        old, new = (f"```console\n{it}```" for it in (block.text, came))
        page.write_text(page.read_text("utf-8").replace(old, new, 1), "utf-8")
    elif came != shown:
        lines = unified_diff(shown.splitlines(), came.splitlines(), "shown", "came", lineterm="")
        pytest.fail("\n".join(lines), pytrace=False)


@pytest.mark.parametrize("page", SESSIONS)
def test_python_session_prints_what_it_shows(page: str, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in re.findall(r"^(\w+)=(.*)", (ROOT / "tests/ray.env").read_text(), re.M):
        monkeypatch.setenv(name, value)
    runner = doctest.DocTestRunner(optionflags=doctest.REPORT_UDIFF)
    names = {"__name__": "__main__"}
    for block in read_blocks(page):
        modules = set(re.findall(r"^>>> (?:import|from) (\w+)", block.text, re.MULTILINE))
        if block.fence != "python" or modules & SKIPPED_MODULES:
            continue
        for module in modules:
            need(find_spec(module), f"{module}, in the Python that runs pytest")
        session = doctest.DocTestParser().get_doctest(block.text, names, page, page, block.line)
        assert session.examples, f"line {block.line}: no >>>"
        runner.run(session, clear_globs=False)
        names = session.globs
    assert runner.failures == 0


@pytest.mark.parametrize("page", sorted({*PAGES, *OTHER_PAGES}))
def test_links_lead_to_a_file_and_a_heading(page: str) -> None:
    assert [link for link in links(page) if not leads_somewhere(page, link)] == []


def test_every_page_is_tested() -> None:
    assert len(RUN_ALONE) >= 100
    assert sum(len(links(page)) for page in PAGES) >= 100
    # The index has only links, two pages have generated tables, and a release cannot run in a test.
    run = {block.page for block in BLOCKS if block.fence not in SHOWN_ONLY}
    assert PAGES.keys() - run == {
        f"docs/{name}.md" for name in ("README", "benchmarks", "platforms", "releasing")
    }


def test_the_pages_of_python_and_node_list_every_public_name() -> None:
    import copartition

    script = "console.log(...Object.keys(require('copartition')))"
    of_node = output(tool("node"), "-e", script, cwd=STAGE / "node").split()
    of_python = [*copartition.__all__, *copartition._MODULES]
    for page, names in (("docs/python.md", of_python), ("docs/node.md", of_node)):
        table = PAGES[page].split("## All names")[1].split("##")[0]
        assert len(names) >= 24
        assert [it for it in names if f"`{it}`" not in table] == []


def test_the_readme_command_writes_the_pictured_report(tmp_path: Path) -> None:
    [block] = [it for it in read_blocks("README.md") if it.text.startswith("copartition identify")]
    shutil.copytree(ROOT / "examples/data", tmp_path / "examples/data")
    need((STAGE / "bin/copartition").exists(), "target/stage/bin (cargo xtask stage)")
    printed = output(STAGE / "bin/copartition", *block.text.split()[1:], cwd=tmp_path)
    assert printed.endswith("exit code 1\n")
    report = (tmp_path / "report.html").read_text("utf-8")
    assert all(name in report for name in ("checkout", "refunds", "librdkafka"))


def test_rust_blocks_are_doctests_of_the_core_crate() -> None:
    core = (ROOT / "crates/copartition/src/lib.rs").read_text("utf-8")
    included = re.findall(r'#\[doc = include_str!\("../../../(.+)"\)\]', core)
    assert {block.page for block in BLOCKS if block.fence == "rust"} == set(included)


def excerpt(text: str, program: str) -> tuple[str, str]:
    """Finds the lines of a program that are most like the shown ones, behind any indentation."""
    shown = dedent(text).splitlines()
    lines = (ROOT / program).read_text("utf-8").splitlines()
    parts = (dedent("\n".join(lines[at : at + len(shown)])) for at in range(len(lines)))
    most_like = max(parts, key=lambda part: sum(map(str.__eq__, part.splitlines(), shown)))
    return dedent(text), f"{most_like}\n"


def console(text: str) -> tuple[str, str]:
    """Runs each `$ command`. Exit codes are not shown, and neither are empty lines at the end."""
    need((STAGE / "bin/copartition").exists(), "target/stage/bin (cargo xtask stage)")
    path = f"{STAGE / 'bin'}{os.pathsep}{os.environ['PATH']}"
    came = ""
    for command in re.findall(r"^\$ (.+)", text, re.MULTILINE):
        printed = output("bash", "-c", f"{command}\nexit 0", PATH=path, NO_COLOR="1")
        came += f"$ {command}\n{printed}\n"
    shown, came = (re.sub(r"\n+(?=\$ |\Z)", "\n", it) for it in (text, came))
    return shown, came


def javascript(text: str) -> tuple[str, str]:
    """Runs a program that prints each line `expression // value` with the value that came."""
    need((STAGE / "node").exists(), "target/stage/node (cargo xtask stage)")
    kind, load = ("commonjs", "require") if "require(" in text else ("module", "await import")
    # Packages are looked for where Node.js starts, files of the examples in the checkout.
    program = [f"process.chdir({json.dumps(str(ROOT))})"]
    program.append(f"const {{ inspect }} = {load}('node:util')")
    shown = ""
    for line in text.splitlines():
        if found := re.match(r"(?!const |let |import |//)((\S.*) // ).+", line):
            shown += f"{line}\n"
            start, expression = json.dumps(found[1]), found[2]
            value = f"inspect({expression}, {{ breakLength: Infinity }})"
            line = f"try {{ console.log({start} + {value}) }}"
            line += f" catch (error) {{ console.log(`${{{start}}}throws ${{error}}`) }}"
        program.append(line)
    assert shown, "the block shows no value"
    node = [tool("node"), f"--input-type={kind}"]
    return shown, output(*node, stdin="\n".join(program), cwd=STAGE / "node")


def java(text: str, folder: Path) -> tuple[str, str]:
    """Runs statements, and prints each line `expression; // value` with the value that came."""
    jar = STAGE / "java/copartition.jar"
    need(jar.exists(), "target/stage/java (cargo xtask stage, with Java and Maven)")
    show = (
        "try {{ System.out.println({start} + ({expression})); }} catch (Exception error) {{"
        ' System.out.println({start} + "throws " + error.getClass().getSimpleName() + ": "'
        " + error.getMessage()); }}"
    )
    shown, imports, body = statements(text, r"(?!\w+ \w+ = )((\S.*); // ).+", show)
    program = folder / "Block.java"
    program.write_text(f"{imports}class Block {{ public static void main(String[] a) {{\n{body}}}}}")
    return shown, output(tool("java"), "-XX:TieredStopAtLevel=1", "-cp", jar, program)


def go(text: str, folder: Path) -> tuple[str, str]:
    """Runs statements, and prints each line `expression // values` with the values that came."""
    show = "fmt.Print({start}); fmt.Println({expression})"
    shown, imports, body = statements(text, r"(([^\s/].*?) +// ).+", show)
    program = folder / "block.go"
    program.write_text(f'package main\nimport "fmt"\n{imports}func main() {{\n{body}}}')
    return shown, output(tool("go"), "run", program, cwd=ROOT / "go")


def statements(text: str, with_value: str, show: str) -> tuple[str, str, str]:
    """Returns the lines that show a value, the imports, and the statements that print those lines."""
    shown = imports = body = ""
    for line in text.splitlines(keepends=True):
        if line.startswith("import "):
            imports += line
        elif found := re.match(with_value, line):
            shown += line
            body += show.format(start=json.dumps(found[1]), expression=found[2]) + "\n"
        else:
            body += line
    assert shown, "the block shows no value"
    return shown, imports, body


def c_program(
    text: str, folder: Path, variable: str, compiler: str, standard: str
) -> tuple[str, str]:
    """Compiles and runs a program; comments behind `printf` and `puts` show what it prints."""
    need((STAGE / "c").exists(), "target/stage/c (cargo xtask stage)")
    shown = "".join(
        f"{comment}\n" for comment in re.findall(r"(?:printf|puts)\(.*/[/*] (.+?)(?: \*/)?\n", text)
    )
    assert shown or "assert(" in text, "the program shows no value"
    strict = [f"-std={standard}", "-Wall", "-Wextra", "-Wpedantic", "-Werror"]
    library = [f"-L{STAGE}/c/lib", f"-Wl,-rpath,{STAGE}/c/lib", "-lcopartition"]
    program = folder / "program"
    compiler = tool(os.environ.get(variable, compiler))
    source = ["-x", standard.rstrip("0123456789"), "-", "-o", program, f"-I{STAGE}/c/include"]
    came = output(compiler, *strict, *source, *library, stdin=text) or output(program)
    if shown.endswith(" ...\n"):
        # More lines follow.
        shown = shown.removesuffix(" ...\n")
        came = came[: len(shown)]
    return shown, came


def beside_the_c_example(text: str, folder: Path) -> tuple[str, str]:
    """Runs lines that print nothing, where pkg-config finds the staged library. Then the programs that
    they make must run."""
    need((STAGE / "c").exists(), "target/stage/c (cargo xtask stage)")
    tool("pkg-config")
    shutil.copy(ROOT / "examples/c/place_key.c", folder)
    packages = f"{STAGE}/c/lib/pkgconfig"
    came = output("bash", "-euc", text, cwd=folder, PKG_CONFIG_PATH=packages)
    for program in folder.iterdir():
        if not program.suffix:
            came += output(program, "user-3", "6").removeprefix("5\n")
    return "", came


def output(*command: str | Path, stdin: str = "", cwd: Path = ROOT, **environment: str) -> str:
    """Returns what a terminal would show, and the exit code of a failure."""
    done = subprocess.run(
        command,
        input=stdin,
        cwd=cwd,
        env=os.environ | environment,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
    )
    return done.stdout + (f"exit code {done.returncode}\n" if done.returncode else "")


def tool(name: str) -> str:
    need(shutil.which(name), name)
    return name


def need(there: object, what: str) -> None:
    """Skips the test when something is missing; in a full run with `CI=true` it fails."""
    if not there and os.environ.get("COPARTITION_NO_SKIP") == "true":
        pytest.fail(f"missing: {what}", pytrace=False)
    if not there:
        pytest.skip(f"missing: {what}")


def links(page: str) -> list[str]:
    text = prose((ROOT / page).read_text("utf-8"))
    found = re.findall(r"""\]\((.*?)\)|src(?:set)?="(.*?)\"""", text)
    return [link or image for link, image in found if not link.startswith("https://")]


def leads_somewhere(page: str, link: str) -> bool:
    file, _, heading = link.partition("#")
    target = (ROOT / page).parent / file if file else ROOT / page
    if not heading or not target.exists():
        return target.exists()
    headings = re.findall(r"^#+ (.+)", prose(target.read_text("utf-8")), re.MULTILINE)
    # Named as GitHub does.
    return heading in (re.sub(r"[^\w -]", "", it.lower()).replace(" ", "-") for it in headings)


def prose(text: str) -> str:
    return "".join(text.split("```")[::2])
