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
from login_files import CONNECTS, JAAS_FILE, NEEDS_A_SETTING, NEEDS_A_STEP, REFUSED
from secured import ALLOWED_URLS, SECRET
from staged import CLI

from copartition_copier._kafka.login import Login
from copartition_copier._shared.console import CopyError

# There is no proxy, and none of the user's own clusters.
ENVIRONMENT = {"KCAT_CONFIG": "", "PASSWORD": SECRET}
FILES = CONNECTS | {name: text for name, (text, _) in (NEEDS_A_STEP | REFUSED).items()}
FILES |= NEEDS_A_SETTING


@pytest.fixture(scope="module")
def java(secured):
    """Writes the files, and returns what Java says about each."""
    for name, text in FILES.items():
        port = secured.broker.ports[re.search("security.protocol=(.*)", text)[1]]
        whole = f"bootstrap.servers=127.0.0.1:PORT\n{text}".replace("PORT", str(port))
        whole = whole.replace("FOLDER", str(secured.folder))
        (secured.folder / name).write_text(whole.replace("ENDPOINT", secured.endpoint))
    program = Path(__file__).parents[2] / "clients/jvm/LogIn.java"
    options = [*JVM_OPTIONS, f"{ALLOWED_URLS}={secured.endpoint}", "-cp", f"{jars()}/*"]
    options.append(f"{ALLOWED_URLS.replace('urls', 'files')}={secured.folder}/tokens.key")
    # Kafka's scripts pass this option on from KAFKA_OPTS.
    (secured.folder / "jaas.conf").write_text(JAAS_FILE)
    options.append("-Djava.security.auth.login.config=jaas.conf")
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
        [sys.executable, "-m", "copartition.copy", servers, old, new, "-P", "java"],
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
    # The broker's certificate has two issuers above it.
    for _ in range(2 if "broker's" in file else 1):
        both = copy_and_verify(secured, old, file, exits=2)
        assert all(NEEDS_A_STEP[file][1] in printed for printed in both), both
        assert len({printed.split("`")[1] for printed in both}) == 1
        follow(both[0], secured.folder, file)
    copy_and_verify(secured, old, file, exits=0)


def follow(error, folder, file):
    command = error.split("`")[1].replace("ALIAS", "client")
    for earlier in folder.glob("*-new.*"):
        earlier.unlink()
    for issuer in re.findall(r"its issuer CN=(\w+)", error):
        shutil.copy(folder / f"{issuer}.pem", folder / "ca.pem")
    # A user would type these answers at a prompt.
    answers = {
        "keytool": f" -noprompt -storepass {SECRET} -srcstorepass {SECRET}",
        "openssl": f" -passin pass:{SECRET} -passout pass:{SECRET}",
    }
    command += answers.get(command.split()[0], "")
    subprocess.run(["sh", "-c", command], cwd=folder, check=True)
    with (folder / file).open("a") as properties:
        properties.writelines(re.findall(r"and set (\S+=[\w-]+\.\w+)", error))


def test_the_login_of_a_jaas_file_works_where_the_error_says_to_put_it(secured, java, old):
    file = "a JAAS file"
    assert java[file] == "connects"
    for printed in copy_and_verify(secured, old, file, exits=2):
        assert re.search("KAFKA_OPTS.* braces of KafkaClient.* sasl.jaas.config=", printed)
    with (secured.folder / file).open("a") as properties:
        properties.write("sasl.jaas.config=" + re.split("[{}]", JAAS_FILE)[1].replace("\n", ""))
    copy_and_verify(secured, old, file, exits=0)


def test_a_password_with_an_empty_mechanism_is_told_to_set_one(secured, java, old):
    file = secured.folder / "a password without a mechanism"
    working = (secured.folder / "an option that stands twice").read_text()
    file.write_text(working.replace("sasl.mechanism=PLAIN", "sasl.mechanism="))
    for printed in copy_and_verify(secured, old, file.name, exits=2):
        assert "set sasl.mechanism, for example to PLAIN" in printed
    file.write_text(file.read_text() + "sasl.mechanism=PLAIN\n")
    copy_and_verify(secured, old, file.name, exits=0)


def test_of_two_roots_with_one_subject_the_error_asks_for_the_right_one(secured, java, old):
    file = "two roots of one subject"
    assert java[file] == "connects"
    for printed in copy_and_verify(secured, old, file, exits=2):
        assert re.search("several certificates for CN=root.* ssl.ca.location=ca.pem", printed)
    shutil.copy(secured.folder / "root.pem", secured.folder / "ca.pem")
    with (secured.folder / file).open("a") as properties:
        properties.write("ssl.ca.location=ca.pem")
    copy_and_verify(secured, old, file, exits=0)


def test_a_token_endpoint_is_checked_with_the_systems_certificates(secured, java, old, monkeypatch):
    text = (secured.folder / "a token endpoint with its own truststore").read_text()
    (secured.folder / "system").write_text(re.sub(" ssl.truststore.*;", ";", text))
    for printed in copy_and_verify(secured, old, "system", exits=2):
        assert "set https.ca.location" in printed
    monkeypatch.setitem(ENVIRONMENT, "SSL_CERT_FILE", "root.pem")
    copy_and_verify(secured, old, "system", exits=0)


def test_an_option_of_the_login_module_that_is_not_used_is_named(secured, java, old):
    text = (secured.folder / "a token endpoint with its own truststore").read_text()
    (secured.folder / "more").write_text(text.replace(";", ' ssl.keystore.location="client.p12";'))
    for printed in copy_and_verify(secured, old, "more", exits=0):
        assert re.search("ignoring .* ssl.keystore.location in sasl.jaas.config", printed)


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


@pytest.mark.parametrize("protocol", ["SASL_SSL", "SASL_PLAINTEXT"])
def test_a_forgotten_login_file_is_named_while_the_copy_still_waits(secured, protocol):
    command = [sys.executable, "-m", "copartition.copy", secured.address(protocol), "old", "new"]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as copier:
        try:
            assert "add -F FILE" in copier.stderr.readline()
            assert copier.poll() is None
        finally:
            copier.kill()
