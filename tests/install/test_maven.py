"""A new Maven project uses the jar by the manual's lines, without Rust."""

import fcntl
import os
import re
import shutil
import zipfile

import pytest
from user import KEYS, PARTITIONS, ROOT, TOOLS

CLASS_VERSION_OF_JAVA_17 = 61
PROGRAM = """
public class App {
    public static void main(String[] keys) {
        for (String key : keys) {
            System.out.println(io.github.copartition.Copartition.partition(key, 6, "java"));
        }
    }
}
"""
POM = """
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>app</artifactId><version>1</version>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
  </properties>
  <dependencies><dependency>
    <groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version>
  </dependency></dependencies>
</project>
"""


@pytest.mark.java
def test_a_new_project_gets_one_jar_that_places_the_keys(user, repository):
    page = (ROOT / "docs/install.md").read_text()
    install = re.search(r"^mvn [^#]+", page, re.MULTILINE)[0].split()
    coordinates = re.search(r"(io\.github\.copartition):(\w+):([\d.]+)", page).groups()
    folders = user.env["PATH"].split(os.pathsep)
    user.env["PATH"] = os.pathsep.join(it for it in folders if not shutil.which("cargo", path=it))
    user.env["MAVEN_OPTS"] = f"-XX:TieredStopAtLevel=1 -Dmaven.repo.local={TOOLS / 'm2'}"
    (user.folder / "pom.xml").write_text(POM.format(*coordinates))
    (user.folder / "src/main/java").mkdir(parents=True)
    (user.folder / "src/main/java/App.java").write_text(PROGRAM)
    # Only one Maven at a time may use the repository.
    with (TOOLS / "m2.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        shutil.rmtree(TOOLS / "m2/io/github/copartition", ignore_errors=True)
        user.run(*[word.replace("CHECKOUT", str(repository)) for word in install])
        user.run("mvn", "--quiet", "compile", "dependency:copy-dependencies")
    [jar] = user.folder.glob("target/dependency/*")
    assert user.run("java", "-cp", f"target/classes:{jar}", "App", *KEYS).split() == PARTITIONS
    with zipfile.ZipFile(jar) as opened:
        classes = [name for name in opened.namelist() if name.endswith(".class")]
        assert b"Crate: twox-hash " in opened.read("META-INF/LICENSE-THIRD-PARTY")
    assert [name for name in classes if not name.startswith("io/github/copartition/")] == []
    assert_is_for_java_17_and_has_the_licence_of_its_runtime(jar)


def assert_is_for_java_17_and_has_the_licence_of_its_runtime(jar):
    with zipfile.ZipFile(jar) as opened:
        classes = [opened.read(name) for name in opened.namelist() if name.endswith(".class")]
        assert max(int.from_bytes(it[6:8]) for it in classes) == CLASS_VERSION_OF_JAVA_17
        assert b"Apache License" in opened.read("META-INF/endive/LICENSE")
        assert b"pkg:maven/run.endive/runtime@" in opened.read("META-INF/sbom.cdx.json")
        assert b"The Bytecode Alliance" in opened.read("META-INF/endive/NOTICE")
