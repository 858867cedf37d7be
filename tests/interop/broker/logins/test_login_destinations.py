"""A login reaches only the server that it is for. All servers here are mocks on loopback."""

import base64
import contextlib
import socketserver
import struct
import subprocess
import threading

import pytest
from staged import CLI

PASSWORD = "made-up-password"
BASIC = base64.b64encode(f"app:{PASSWORD}".encode())
SASL = (
    "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n"
    f"sasl.username=app\nsasl.password={PASSWORD}\n"
)
RPK_LOGIN = {"RPK_USER": "app", "RPK_PASS": PASSWORD, "RPK_SASL_MECHANISM": "PLAIN"}
TLS_HANDSHAKE = b"\x16"
SASL_HANDSHAKE, API_VERSIONS, SASL_AUTHENTICATE = 17, 18, 36


class Broker(socketserver.StreamRequestHandler):
    """Offers PLAIN, and rejects every login."""

    def handle(self):
        versions = [(3, 0, 4), (SASL_HANDSHAKE, 0, 1), (API_VERSIONS, 0, 3), (36, 0, 0)]
        listed = b"".join(struct.pack(">hhhb", *version, 0) for version in versions)
        answers = {
            API_VERSIONS: b"\0\0" + bytes([len(versions) + 1]) + listed + bytes(5),
            SASL_HANDSHAKE: struct.pack(">hih", 0, 1, 5) + b"PLAIN",
            SASL_AUTHENTICATE: struct.pack(">hhi", 58, -1, 0),
        }
        while size := self.rfile.read(4):
            self.server.received += size
            if size.startswith(TLS_HANDSHAKE):
                return
            request = self.rfile.read(int.from_bytes(size))
            self.server.received += request
            answer = answers.get(int.from_bytes(request[:2]))
            if answer is None:
                return
            self.wfile.write(struct.pack(">i", 4 + len(answer)) + request[4:8] + answer)


class Http(socketserver.StreamRequestHandler):
    """Answers every request with a schema. As a proxy, it refuses, and forwards nothing."""

    def handle(self):
        if self.rfile.peek(1).startswith(TLS_HANDSHAKE):
            self.server.received += self.rfile.read1()
            return
        request = b""
        while (line := self.rfile.readline()).strip():
            request += line
        self.server.received += request
        status = b"403 Forbidden" if request.startswith(b"CONNECT") else b"200 OK"
        body = rb'{"schema": "\"string\""}'
        head = b"HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n"
        self.wfile.write(head % (status, len(body)) + body)


@pytest.fixture
def serve():
    with contextlib.ExitStack() as stack:

        def start(handler):
            server = stack.enter_context(socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler))
            server.received, server.address = b"", f"127.0.0.1:{server.server_address[1]}"
            server.url = f"http://{server.address}"
            threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            stack.callback(server.shutdown)
            return server

        yield start


@pytest.fixture
def kcat_file(tmp_path):
    (tmp_path / ".config").mkdir()
    return tmp_path / ".config/kcat.conf"


@pytest.fixture
def run(tmp_path):
    def run(*arguments, **variables):
        done = subprocess.run(
            [CLI, *arguments],
            env={"HOME": str(tmp_path)} | variables,
            capture_output=True,
            text=True,
            check=False,
        )
        assert PASSWORD not in done.stdout + done.stderr
        return done

    return run


def verify(*options):
    return ["verify", "-t", "orders", "--timeout", "3", *options]


def where(url, *options):
    return ["where", "a", "-n", "12", "--schema-id", "7", "--schema-registry", url, *options]


def has_login(broker):
    return PASSWORD.encode() in broker.received


@pytest.mark.parametrize("flag", ["-b", "-Xbootstrap.servers=", "-Xmetadata.broker.list="])
def test_rpks_login_goes_only_to_its_brokers(serve, run, flag):
    own, other = serve(Broker), serve(Broker)
    done = run(*verify(flag + other.address), RPK_BROKERS=own.address, **RPK_LOGIN)
    assert other.received and not has_login(other)
    assert done.stderr.count("add the brokers there") == 1

    run(*verify(flag + other.address), RPK_BROKERS=f"{own.address},{other.address}", **RPK_LOGIN)
    assert has_login(other)


@pytest.mark.parametrize("case", ["other", "both", "unnamed", "from rpk"])
def test_kcats_default_login_goes_only_to_its_brokers(serve, run, kcat_file, case):
    own, other = serve(Broker), serve(Broker)
    named = "" if case in ("unnamed", "from rpk") else f"bootstrap.servers={own.address}\n"
    kcat_file.write_text(named + SASL)
    brokers = f"{own.address},{other.address}" if case == "both" else other.address
    if case == "from rpk":
        done = run(*verify(), RPK_BROKERS=brokers)
    else:
        done = run(*verify("-b", brokers))
    assert own.received or other.received
    assert not has_login(own) and not has_login(other)
    assert done.stderr.count("pass the file with -F") == 1


@pytest.mark.parametrize("case", ["default", "same broker", "-F", "KCAT_CONFIG"])
def test_kcats_login_goes_to_its_own_broker_or_where_the_user_says(serve, run, kcat_file, case):
    own, other = serve(Broker), serve(Broker)
    kcat_file.write_text(f"metadata.broker.list={own.address}\n{SASL}")
    target, options, variables = {
        "default": (own, [], {}),
        "same broker": (own, ["-b", own.address], {}),
        "-F": (other, ["-b", other.address, "-F", kcat_file], {}),
        "KCAT_CONFIG": (other, ["-b", other.address], {"KCAT_CONFIG": str(kcat_file)}),
    }[case]
    assert "not using" not in run(*verify(*options), **variables).stderr
    assert has_login(target)


def test_an_empty_kcat_config_means_no_file(serve, run, kcat_file):
    own = serve(Broker)
    kcat_file.write_text(f"bootstrap.servers={own.address}\n{SASL}")
    assert "no broker was specified" in run(*verify(), KCAT_CONFIG="").stderr
    assert not own.received


def test_rpks_password_does_not_lose_the_tls_of_kcats_default_file(serve, run, kcat_file):
    broker = serve(Broker)
    kcat_file.write_text("security.protocol=SASL_SSL\n")
    rpk = {"RPK_BROKERS": broker.address, **RPK_LOGIN}
    assert "or set RPK_TLS_ENABLED" in run(*verify(), **rpk).stderr
    assert not broker.received

    run(*verify("-F", kcat_file), **rpk)
    run(*verify(), **rpk, RPK_TLS_ENABLED="true")
    assert broker.received.startswith(TLS_HANDSHAKE) and not has_login(broker)
    run(*verify(), **rpk, RPK_TLS_ENABLED="false")
    assert has_login(broker)


def test_a_files_mechanism_replaces_one_of_rpk_that_is_not_supported(serve, run, kcat_file):
    broker = serve(Broker)
    kcat_file.write_text(SASL)
    rpk = RPK_LOGIN | {"RPK_BROKERS": broker.address, "RPK_SASL_MECHANISM": "OAUTHBEARER"}
    run(*verify("-F", kcat_file), **rpk)
    assert has_login(broker)


def test_another_broker_does_not_cause_a_request_to_the_token_endpoint(serve, run, kcat_file):
    own, other, endpoint = serve(Broker), serve(Broker), serve(Http)
    kcat_file.write_text(
        f"bootstrap.servers={own.address}\nsecurity.protocol=SASL_PLAINTEXT\n"
        f"sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url={endpoint.url}\n"
        f"sasl.oauthbearer.client.id=app\nsasl.oauthbearer.client.secret={PASSWORD}\n"
    )
    run(*verify("-b", other.address))
    assert other.received and not endpoint.received

    proxy = serve(Http)
    run(*verify(), HTTPS_PROXY=proxy.url, https_proxy=proxy.url)
    assert BASIC in endpoint.received and not proxy.received


@pytest.mark.parametrize(
    "login",
    [f"basic.auth.user.info=app:{PASSWORD}", f"{SASL}basic.auth.credentials.source=SASL_INHERIT"],
    ids=["own", "inherited"],
)
def test_kcats_default_login_goes_only_to_its_registry(serve, run, kcat_file, login):
    own, other = serve(Http), serve(Http)
    kcat_file.write_text(f"schema.registry.url={own.url}/\n{login}")
    assert "not using" not in run(*where(own.url)).stderr
    assert BASIC in own.received

    assert run(*where(other.url)).stderr.count("pass the file with -F") == 1
    assert other.received and BASIC not in other.received
    run(*where(other.url, "-F", kcat_file))
    assert BASIC in other.received


@pytest.mark.parametrize(
    ("variables", "has_tls"),
    [
        ({"RPK_TLS_ENABLED": "1"}, True),
        ({"RPK_TLS_ENABLED": "TRUE"}, True),
        ({"RPK_TLS_INSECURE_SKIP_VERIFY": "false"}, True),
        ({"RPK_TLS_ENABLED": "0"}, False),
        ({"RPK_SASL_MECHANISM": "plain"}, False),
    ],
)
def test_rpks_values_are_read_like_rpk(serve, run, variables, has_tls):
    own = serve(Broker)
    run(*verify(), RPK_BROKERS=own.address, **RPK_LOGIN | variables)
    assert own.received.startswith(TLS_HANDSHAKE) == has_tls
    assert has_login(own) != has_tls


@pytest.mark.parametrize(
    "name",
    [
        "RPK_TLS_ENABLED",
        "RPK_TLS_INSECURE_SKIP_VERIFY",
        "RPK_TLS_SERVER_NAME",
        "RPK_SASL_MECHANISM",
        "REDPANDA_TLS_TRUSTSTORE",
    ],
)
def test_a_variable_that_cannot_be_obeyed_is_refused(serve, run, name):
    own = serve(Broker)
    done = run(*verify(), RPK_BROKERS=own.address, **RPK_LOGIN | {name: "yes"})
    assert done.returncode == 2 and name in done.stderr
    assert not own.received


@pytest.mark.parametrize("scheme", ["http", "https"])
@pytest.mark.parametrize(
    "name", ["http_proxy", "HTTP_PROXY", "https_proxy", "HTTPS_PROXY", "ALL_PROXY"]
)
def test_a_proxy_gets_only_the_requests_of_its_scheme(serve, run, scheme, name):
    registry, proxy = serve(Http), serve(Http)
    command = where(f"{scheme}://app:{PASSWORD}@{registry.address}", "-Xmax.retries=0")
    variables = {name: f"http://me:{PASSWORD}@{proxy.address}"}
    run(*command, **variables, NO_PROXY="a.example, 127.0.0.1")
    assert registry.received and not proxy.received

    registry.received = b""
    done = run(*command, **variables)
    if name.lower() in (f"{scheme}_proxy", "all_proxy"):
        assert proxy.received and not registry.received
        assert f"through the proxy {proxy.address} from {name}" in done.stderr
    else:
        assert registry.received and not proxy.received


def test_a_socks_proxy_is_refused_until_the_registry_is_excluded(serve, run):
    registry, proxy = serve(Http), serve(Http)
    variables = {"ALL_PROXY": f"socks5://me:{PASSWORD}@{proxy.address}"}
    done = run(*where(registry.url), **variables)
    assert done.returncode == 2 and "add 127.0.0.1 to NO_PROXY" in done.stderr
    assert run(*where(registry.url), **variables, NO_PROXY="127.0.0.1").returncode == 0
    assert not proxy.received


def test_an_https_proxy_is_reached_with_tls(serve, run):
    registry, proxy = serve(Http), serve(Http)
    done = run(*where(registry.url, "-Xmax.retries=0"), HTTP_PROXY=f"https://{proxy.address}")
    assert "through the proxy" in done.stderr
    assert proxy.received.startswith(TLS_HANDSHAKE) and not registry.received
