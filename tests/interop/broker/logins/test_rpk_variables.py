"""rpk's variables describe one cluster. No other cluster gets them."""

import subprocess

import pytest
from copy_lab import Record
from login_files import KEY, SASL, SASL_SSL, SSL, TRUST, plain
from secured import SECRET
from staged import CLI

LOGIN = {"RPK_USER": "app", "RPK_PASS": SECRET, "RPK_SASL_MECHANISM": "PLAIN"}
TLS = {"RPK_TLS_CA": "root.pem", "RPK_TLS_CERT": "client-all.pem", "RPK_TLS_KEY": "client.key"}
WRONG_TLS = {
    "RPK_TLS_CA": "stranger.pem",
    "RPK_TLS_CERT": "stranger.pem",
    "RPK_TLS_KEY": "stranger.key",
}
# No test connects to this address. It only makes the variables describe another cluster.
OTHER_CLUSTER = {"RPK_BROKERS": "127.0.0.1:1"}
NOTE = "not using rpk's login and TLS variables"


@pytest.fixture(scope="module")
def topic(secured):
    return secured.lab.topic(1, [Record(b"user-%d" % number, b"") for number in range(20)])


@pytest.fixture
def file(tmp_path):
    return tmp_path / "client.properties"


def run(secured, variables, *arguments):
    done = subprocess.run(
        [CLI, *arguments],
        cwd=secured.folder,
        env={"KCAT_CONFIG": ""} | variables,
        capture_output=True,
        text=True,
        check=False,
    )
    assert SECRET not in done.stdout + done.stderr
    return done


def verify(secured, topic, variables, *options):
    return run(secured, variables, "verify", "-t", topic, "--timeout", "60", *options)


@pytest.mark.parametrize("source", ["file", "kcat", "-b", "-X", "one more broker"])
def test_another_cluster_receives_no_login(secured, topic, file, source):
    # This broker accepts rpk's login, so the command would succeed if it sent that.
    broker = secured.address("SASL_PLAINTEXT")
    variables, options = OTHER_CLUSTER | LOGIN, ["-F", file]
    text = f"{SASL}sasl.mechanism=PLAIN\n"
    if source == "-b":
        options += ["-b", broker]
    elif source == "-X":
        options += ["-X", f"metadata.broker.list={broker}"]
    else:
        text += f"bootstrap.servers={broker}"
    if source == "kcat":
        variables["KCAT_CONFIG"], options = str(file), []
    if source == "one more broker":
        variables["RPK_BROKERS"] = broker
        text += f",{secured.address('SASL_SSL')}"
    file.write_text(text)

    done = verify(secured, topic, variables, *options)
    assert done.returncode == 2
    assert "sasl.username" in done.stderr
    assert done.stderr.count(NOTE) == 1


@pytest.mark.parametrize(("variables", "notes"), [({}, 0), (LOGIN, 1), (WRONG_TLS, 1)])
def test_compare_reads_other_clusters_with_their_files_alone(
    secured, topic, file, variables, notes
):
    file.write_text(f"bootstrap.servers={secured.broker.bootstrap_servers}")
    topics = [f"a:{topic}", f"b:{topic}"]
    configs = ["--config", f"a={file}", "--config", f"b={file}"]
    done = run(secured, OTHER_CLUSTER | variables, "compare", *topics, *configs)
    assert done.returncode == 0, done.stderr
    assert done.stderr.count(NOTE) == notes


@pytest.mark.parametrize("named", ["", "{0}", "SASL_SSL://{0}", " {0}, {0}"])
def test_a_file_for_the_same_cluster_gets_the_variables(secured, topic, file, named):
    broker = secured.address("SASL_SSL")
    file.write_text(f"bootstrap.servers={named.format(broker)}" if named else "client.id=a")
    brokers = f"{secured.address('SSL')},{broker}" if named else broker
    done = verify(secured, topic, {"RPK_BROKERS": brokers} | LOGIN | TLS, "-F", file)
    assert done.returncode == 0, done.stderr
    assert NOTE not in done.stderr


def test_skipping_verification_accepts_an_unknown_certificate(secured, topic, file):
    variables = {"RPK_BROKERS": secured.address("SASL_SSL")} | LOGIN | TLS
    variables["RPK_TLS_CA"] = "stranger.pem"
    for value, status in (("false", 2), ("1", 0)):
        variables["RPK_TLS_INSECURE_SKIP_VERIFY"] = value
        done = verify(secured, topic, variables)
        assert done.returncode == status, done.stderr

    file.write_text("ssl.ca.location=stranger.pem")
    done = verify(secured, topic, variables, "-F", file)
    assert done.returncode == 2 and "certificate" in done.stderr


@pytest.mark.parametrize(
    ("protocol", "text", "variables"),
    [
        ("SSL", SSL + TRUST + KEY, WRONG_TLS),
        ("SSL", TRUST, TLS | {"RPK_TLS_CA": "stranger.pem"}),
        ("SSL", KEY, WRONG_TLS | {"RPK_TLS_CA": "root.pem"}),
        ("SASL_SSL", SASL_SSL + TRUST + plain(), LOGIN | {"RPK_USER": "other", "RPK_PASS": "x"}),
        ("SASL_PLAINTEXT", "sasl.username=app", LOGIN),
    ],
)
def test_the_files_own_stores_and_login_win(secured, topic, file, protocol, text, variables):
    file.write_text(text)
    variables = {"RPK_BROKERS": secured.address(protocol)} | variables
    done = verify(secured, topic, variables, "-F", file)
    assert done.returncode == 0, done.stderr
