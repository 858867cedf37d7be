"""One table of login files, against Java's own client, the command and the copy."""

import random
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from copy_lab import numbered
from kafka_broker import JVM_OPTIONS, jars
from login_files import CONNECTS, NEEDS_A_STEP, REFUSED
from secured import ALLOWED_URLS, SECRET
from staged import CLI

from copartition.copy._config import Login
from copartition.copy._console import CopyError

# There is no proxy, and none of the user's own clusters.
ENVIRONMENT = {"KCAT_CONFIG": "", "PASSWORD": SECRET}
FILES = CONNECTS | {name: text for name, (text, _) in (NEEDS_A_STEP | REFUSED).items()}


@pytest.fixture(scope="module")
def java(secured):
    """Writes the files, and returns what Java says about each."""
    for name, text in FILES.items():
        port = secured.broker.ports[re.search("security.protocol=(.*)", text)[1]]
        whole = f"bootstrap.servers=127.0.0.1:PORT\n{text}".replace("PORT", str(port))
        (secured.folder / name).write_text(whole.replace("ENDPOINT", secured.endpoint))
    program = Path(__file__).parents[1] / "clients/jvm/LogIn.java"
    options = [*JVM_OPTIONS, f"{ALLOWED_URLS}={secured.endpoint}", "-cp", f"{jars()}/*"]
    done = subprocess.run(
        [shutil.which("java"), *options, program, *FILES],
        cwd=secured.folder,
        env=ENVIRONMENT,
        capture_output=True,
        text=True,
        check=True,
    )
    return dict(zip(FILES, done.stdout.splitlines(), strict=True))


@pytest.fixture(scope="module")
def old(secured):
    return secured.lab.topic(2, numbered(0, 20))


def copy_and_verify(secured, old, file, exits):
    """Runs both programs with a file, and returns what each prints."""
    servers = re.findall("bootstrap.servers=(.*)", (secured.folder / file).read_text())[-1]
    new, printed = secured.lab.topic(3), []
    for command in (
        [sys.executable, "-m", "copartition.copy", servers, old, new],
        [CLI, "verify", "-t", new, "-P", "java", "--timeout", "60"],
    ):
        done = subprocess.run(
            [*command, "-F", file],
            cwd=secured.folder,
            env=ENVIRONMENT,
            capture_output=True,
            text=True,
            check=False,
        )
        printed.append(done.stdout + done.stderr)
        assert done.returncode == exits, printed[-1]
        assert SECRET not in printed[-1]
        assert "-----BEGIN" not in printed[-1]
    return printed


@pytest.mark.parametrize("file", CONNECTS)
def test_a_file_with_which_java_connects_works_as_it_is(secured, java, old, file):
    assert java[file] == "connects"
    for printed in copy_and_verify(secured, old, file, exits=0):
        assert "20 records" in printed


@pytest.mark.parametrize("file", REFUSED)
def test_what_java_refuses_is_refused_with_the_reason(secured, java, old, file):
    assert "Exception" in java[file]
    for printed in copy_and_verify(secured, old, file, exits=2):
        assert REFUSED[file][1] in printed
        assert "run this again" not in printed.lower()


@pytest.mark.parametrize("file", NEEDS_A_STEP)
def test_the_printed_steps_make_the_other_files_work(secured, java, old, file):
    assert java[file] == "connects"
    both = copy_and_verify(secured, old, file, exits=2)
    assert all(NEEDS_A_STEP[file][1] in printed for printed in both), both
    (command,) = {printed.split("`")[1].replace("ALIAS", "client") for printed in both}
    for earlier in secured.folder.glob("*-new.jks"):
        earlier.unlink()
    # keytool reads each answer through a new buffer, so the answers cannot be typed ahead.
    answers = f" -noprompt -storepass {SECRET} -srcstorepass {SECRET}" * command.startswith(
        "keytool"
    )
    subprocess.run(["sh", "-c", command + answers], cwd=secured.folder, check=True)
    with (secured.folder / file).open("a") as properties:
        properties.writelines(re.findall(r"and set (\S+=[\w-]+\.jks)", both[0]))
    copy_and_verify(secured, old, file, exits=0)


def test_an_option_of_the_login_module_that_is_not_used_is_named(secured, java, old):
    text = (secured.folder / "a token endpoint with its own truststore").read_text()
    (secured.folder / "more").write_text(text.replace(";", ' ssl.keystore.location="client.p12";'))
    for printed in copy_and_verify(secured, old, "more", exits=0):
        assert re.search("ignored .* ssl.keystore.location in sasl.jaas.config", printed)


@pytest.mark.parametrize(("name", "tries"), [("client.jks", 2000), ("trust.p12", 10)])
def test_a_damaged_store_is_refused_or_gives_the_same_certificates(secured, tmp_path, name, tries):
    whole, draw, file = (secured.folder / name).read_bytes(), random.Random(1), tmp_path / "store"
    pairs = [f"ssl.truststore.location={file}", f"ssl.truststore.password={SECRET}"]

    def read(data):
        file.write_bytes(data)
        try:
            return Login([], ["security.protocol=SSL", *pairs]).properties["ssl.ca.pem"]
        except CopyError as error:
            return "refused" if str(error).startswith(f"{file}: ssl.truststore.") else error

    certificates = read(whole)
    assert certificates.startswith("-----BEGIN CERTIFICATE-----")
    for _ in range(tries):
        at = draw.randrange(len(whole))
        assert read(whole[:at]) == "refused"
        assert read(whole[:at] + draw.randbytes(1) + whole[at + 1 :]) in ("refused", certificates)
