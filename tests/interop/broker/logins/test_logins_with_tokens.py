"""`--token-command` in the command and the copy. The tokens are made up, and no cloud is asked."""

import re
import shlex
import signal
import subprocess
import sys
import time

import pytest
from copy_lab import after_first_transaction, by_key, numbered
from kafka_broker import TARGET
from login_files import SASL_SSL, TRUST
from secured import SECRET
from staged import CLI
from test_watch import watching
from waiting import wait_until

from copartition_copier._main import main

# It prints an unsigned JWT, and notes its expiry. It fails if the file `down` exists, and hangs
# with `stuck`. With `unnamed`, each token has a new principal, like AWS's role without a session
# name.
PROGRAM = """\
import base64, json, pathlib, sys, time
here, now = pathlib.Path(__file__).parent, int(time.time())
if (here / "down").exists():
    sys.exit(7)
if (here / "stuck").exists():
    time.sleep(600)
name = f"app-{now}" if (here / "unnamed").exists() else "app"
parts = {"alg": "none"}, {"sub": name, "iat": now - 1, "exp": now + 16}
texts = (base64.urlsafe_b64encode(json.dumps(it).encode()).decode().rstrip("=") for it in parts)
print(*texts, "", sep=".")
with open(here / "expiries", "a") as expiries:
    print(now + 16, file=expiries)
"""
MSK = """\
sasl.mechanism=AWS_MSK_IAM
sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;
sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler
"""
ENVIRONMENT = {"KCAT_CONFIG": "", "PATH": "/usr/bin:/bin"}
COPY = [sys.executable, "-m", "copartition.copy"]
WITHOUT_TLS = ["-X", "security.protocol=SASL_PLAINTEXT"]


class ShortTokens:
    def __init__(self, folder):
        self.folder = folder
        (folder / "make token.py").write_text(PROGRAM)
        program = shlex.join([sys.executable, "-S", str(folder / "make token.py")])
        self.flags = [*WITHOUT_TLS, "--token-command", program]

    def expiries(self):
        return [int(it) for it in (self.folder / "expiries").read_text().split()]

    def wait_until_expired(self):
        expiry = self.expiries()[-1]
        wait_until(lambda: time.time() > expiry + 1, "the token has expired")


def run(secured, command, exits):
    done = subprocess.run(
        command,
        cwd=secured.folder,
        env=ENVIRONMENT,
        capture_output=True,
        text=True,
        check=False,
    )
    printed = done.stdout + done.stderr
    assert done.returncode == exits, printed
    assert SECRET not in printed
    assert secured.token[:30] not in printed
    return printed


def test_tokens_that_expire_during_a_copy_and_during_watch_are_renewed(secured, tmp_path):
    lab, tokens, at = secured.lab, ShortTokens(tmp_path), secured.address("SASL_PLAINTEXT")
    old, new = lab.topic(2, numbered(0, 40)), lab.topic(3)
    started = time.monotonic()
    with watching(secured.broker, "-b", at, "-t", new, "-P", "java", *tokens.flags) as watch:
        with after_first_transaction(tokens.wait_until_expired):
            assert main([at, old, new, "-Pjava", "--transaction-records", "20", *tokens.flags]) == 0
        watch.wait_for_records(40)
    assert by_key(lab.read(new)) == by_key(numbered(0, 40))
    # All clients of a process share a token, so each process runs the program every few seconds.
    assert 4 <= len(tokens.expiries()) <= 2 + (time.monotonic() - started) * 2 / 5


@pytest.mark.slow
def test_a_program_that_starts_to_fail_is_named_and_the_work_continues_later(
    secured, tmp_path, capsys
):
    lab, tokens, at = secured.lab, ShortTokens(tmp_path), secured.address("SASL_PLAINTEXT")
    old, new = lab.topic(2, numbered(0, 40)), lab.topic(3)

    def go_down():
        (tmp_path / "down").touch()
        tokens.wait_until_expired()

    with watching(secured.broker, "-b", at, "-t", new, "-P", "java", *tokens.flags) as watch:
        with after_first_transaction(go_down):
            assert main([at, old, new, "-Pjava", "--transaction-records", "20", *tokens.flags]) == 2
        assert "failed (exit status: 7)" in capsys.readouterr().err
        assert any("failed (exit status: 7)" in line for line in watch.process.stderr)
        (tmp_path / "down").unlink()
        assert main([lab.bootstrap, old, new]) == 0
        watch.wait_for_records(40)
    assert by_key(lab.read(new)) == by_key(numbered(0, 40))


@pytest.mark.slow
def test_a_principal_that_changes_is_explained_and_a_fixed_one_finishes_the_copy(secured, tmp_path):
    lab, tokens, at = secured.lab, ShortTokens(tmp_path), secured.address("SASL_PLAINTEXT")
    old, new = lab.topic(2, numbered(0, 10_000)), lab.topic(3)
    copy = [*COPY, at, old, new, "-Pjava", *tokens.flags]
    (tmp_path / "unnamed").touch()
    # An idle client just connects again, so the copy must be busy when the broker refuses it.
    printed = run(secured, [*copy, "--transaction-records=1"], 2)
    assert re.search("Cannot change principals.*AWS_ROLE_SESSION_NAME", printed), printed
    (tmp_path / "unnamed").unlink()
    run(secured, copy, 0)
    assert by_key(lab.read(new)) == by_key(numbered(0, 10_000))


def test_the_error_for_an_msk_file_leads_through_the_manual_to_a_repaired_topic(secured):
    lab, folder, at = secured.lab, secured.folder, secured.address("SASL_SSL")
    old, new = lab.topic(2, numbered(0, 20)), lab.topic(3)
    (folder / "msk").write_text(SASL_SSL + TRUST + MSK)
    verify = [CLI, "verify", "-b", at, "-t", old, "-P", "java", "-F", "msk", "--timeout", "60"]
    for command in (verify, [*COPY, at, old, new, "-Pjava", "-F", "msk"]):
        heading, page = re.search(r'under "(.*)" in (\S+)', run(secured, command, 2)).groups()
    section = (TARGET.parent / page).read_text().split(f"# {heading}\n")[1]
    (folder / "msk_token.py").write_text(re.search("```text\n(.*?)```", section, re.DOTALL)[1])
    # This stands in for AWS's signer 1.0.2, which returns a token and its expiry in milliseconds.
    token = (secured.token, int(time.time() + 900) * 1000)
    signer = f"""\
import os
class MSKAuthTokenProvider:
    def generate_auth_token(region):
        assert os.environ["AWS_ROLE_SESSION_NAME"] == "copartition"
        return {token}
"""
    (folder / "aws_msk_iam_sasl_signer.py").write_text(signer)

    program = ["--token-command", shlex.join([sys.executable, "msk_token.py"])]
    report = run(secured, [*verify, *program, "--details", "--html", "report.html"], 1)
    assert secured.token[:30] not in (folder / "report.html").read_text()
    *copier_runs, check, old_topic_check = (
        shlex.split(it.replace("NEW", new))
        for it in re.findall(r"(?m)^ +((?:python|copartition) .* NEW.*)", report)
    )
    assert len(copier_runs) == 4
    for copy in [*copier_runs, old_topic_check]:
        run(secured, [sys.executable, *copy[1:], "-X", "debug=all"], 0)
    assert "20 records" in run(secured, [CLI, *check[1:]], 0)

    # Of two clusters, only one gets the token.
    (folder / "msk").write_text(f"bootstrap.servers={at}\n{SASL_SSL}{TRUST}{MSK}")
    (folder / "open").write_text(f"bootstrap.servers={lab.bootstrap}\n")
    clusters = [f"a:{new}", f"b:{new}", "--config", "a=open", "--config", "b=msk"]
    run(secured, [CLI, "compare", *clusters, *program], 0)
    other = [
        *COPY,
        lab.bootstrap,
        old,
        new,
        "--check",
        "--new-bootstrap",
        at,
        "--new-config",
        "msk",
    ]
    assert "add --new-token-command" in run(secured, other, 2)
    run(secured, [*other, "--new-token-command", program[1]], 0)


@pytest.mark.parametrize(
    ("program", "said"),
    [
        (
            f"sh -c 'echo {SECRET}; echo {SECRET} >&2; exit 3'",
            "sh failed (exit status: 3)",
        ),
        (f"yes {SECRET}", "yes printed more than 65536 bytes"),
        (f"echo {SECRET} 900", "got a token that expired"),
        (f"KEY={SECRET} ./token", "cannot be started"),
        (f"echo {SECRET} 99999999999", "invalid_token"),
    ],
)
def test_a_program_without_a_good_token_is_a_clear_error(secured, program, said):
    at = secured.address("SASL_PLAINTEXT")
    for command in ([CLI, "scan", "-b", at], [*COPY, at, "a", "b"]):
        assert said in run(
            secured, [*command, *WITHOUT_TLS, "--timeout=60", "--token-command", program], 2
        )


def test_a_program_that_hangs_is_stopped_with_its_children(secured, tmp_path):
    at, lock = secured.address("SASL_SSL"), tmp_path / "lock"
    flags = ["--timeout", "1", "--token-command", f"flock {lock} sleep 600"]
    expected = "flock was stopped because it or a child process did not finish within 1 s"
    for command in ([CLI, "scan", "-b", at], [*COPY, at, "a", "b"]):
        assert expected in run(secured, [*command, *flags], 2)
        wait_until(lambda: is_free(lock))


def is_free(lock):
    return subprocess.run(["flock", "-n", lock, "true"], check=False).returncode == 0


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM], ids=lambda it: it.name)
@pytest.mark.parametrize("name", ["scan", "watch", "copy"])
def test_a_program_that_hangs_ends_with_the_process_that_started_it(
    secured, tmp_path, name, number
):
    at, lock, started = secured.address("SASL_SSL"), tmp_path / "lock", tmp_path / "started"
    command = {
        "scan": [CLI, "scan", "-b", at],
        "watch": [CLI, "watch", "-b", at, "-t", "a"],
        "copy": [*COPY, at, "a", "b"],
    }[name]
    program = f"flock {lock} sh -c 'touch {started}; sleep 120'"
    command += ["--timeout=600", "--token-command", program]
    with subprocess.Popen(command, env=ENVIRONMENT) as process:
        wait_until(started.exists)
        process.send_signal(number)
        wait_until(lambda: is_free(lock), "the program has ended", seconds=60)


@pytest.mark.slow
def test_ctrl_c_ends_a_copy_whose_token_has_expired_while_its_program_hangs(secured, tmp_path):
    lab, tokens, at = secured.lab, ShortTokens(tmp_path), secured.address("SASL_PLAINTEXT")
    old, new = lab.topic(2, numbered(0, 10_000)), lab.topic(3)
    copy = [*COPY, at, old, new, "-Pjava", *tokens.flags]
    slowly = [*copy, "--timeout=280", "--transaction-records=1"]
    with subprocess.Popen(slowly, env=ENVIRONMENT) as process:
        try:
            wait_until((tmp_path / "expiries").exists)
            (tmp_path / "stuck").touch()
            wait_until(tokens.expiries)
            # By then, each client has asked for a token again.
            wait_until(lambda: time.time() > tokens.expiries()[-1] + 5, "the token has expired")
            process.send_signal(signal.SIGINT)
            assert process.wait(timeout=90) == 130
        finally:
            process.kill()
    (tmp_path / "stuck").unlink()
    run(secured, copy, 0)
    assert by_key(lab.read(new)) == by_key(numbered(0, 10_000))


def test_a_file_starts_no_program(secured, tmp_path):
    at, file = secured.address("SASL_SSL"), tmp_path / "client.properties"
    names = ("token-command", "token.command", "--token-command", "oauth_cb")
    lines = "".join(f"{name}=touch {tmp_path}/ran\n" for name in names)
    file.write_text(f"{SASL_SSL}sasl.mechanism=OAUTHBEARER\n{lines}")
    for command in ([CLI, "scan", "-b", at], [*COPY, at, "a", "b"]):
        assert "OAUTHBEARER needs a token" in run(secured, [*command, "-F", file], 2)
    assert not (tmp_path / "ran").exists()
