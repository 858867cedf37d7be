"""A real Schema Registry for tests: Apicurio, in memory, and a gate with TLS and a login."""

import base64
import contextlib
import http.client
import http.server
import ssl
import subprocess
import tarfile
import threading
from urllib.parse import urlsplit

from kafka_broker import JVM_OPTIONS, TARGET, free_ports
from waiting import wait_until

VERSION = "2.3.1.Final"
FOLDER = TARGET / "tools" / f"apicurio-{VERSION}"
JAR = FOLDER / f"apicurio-registry-app-{VERSION}-runner.jar"
LOGIN = "reader:s3cret@word"


def download():
    complete = FOLDER / "complete"
    if complete.exists():
        return
    maven = ["mvn", "--quiet", "--batch-mode", f"-Dmaven.repo.local={TARGET / 'tools' / 'm2'}"]
    copy = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy"
    artifact = f"-Dartifact=io.apicurio:apicurio-registry-app:{VERSION}:tar.gz:all"
    FOLDER.mkdir(parents=True, exist_ok=True)
    subprocess.run([*maven, copy, artifact, f"-DoutputDirectory={FOLDER}"], cwd=FOLDER, check=True)
    (archive,) = FOLDER.glob("*.tar.gz")
    with tarfile.open(archive) as packed:
        packed.extractall(FOLDER)
    archive.unlink()
    complete.touch()


@contextlib.contextmanager
def apicurio(folder):
    """Yields the URL of its interface for Confluent's clients."""
    download()
    (port,) = free_ports(1)
    url = f"http://127.0.0.1:{port}/apis/ccompat/v6"
    listen = ["-Dquarkus.http.host=127.0.0.1", f"-Dquarkus.http.port={port}"]
    command = ["java", *JVM_OPTIONS, *listen, "-jar", JAR]
    log = folder / "apicurio.log"
    with (
        log.open("w") as written,
        subprocess.Popen(command, cwd=folder, stdout=written, stderr=written) as server,
    ):

        def answers():
            assert server.poll() is None, log.read_text()
            with contextlib.suppress(OSError):
                return get(url, urlsplit(url).path + "/subjects")[0] == 200

        try:
            wait_until(answers, "the registry answers")
            yield url
        finally:
            server.kill()


def get(url, path):
    connection = http.client.HTTPConnection(urlsplit(url).netloc, timeout=60)
    with contextlib.closing(connection):
        connection.request("GET", path)
        answer = connection.getresponse()
        return answer.status, answer.read()


@contextlib.contextmanager
def gate(url, folder):
    """Yields the URL of the same registry for those with LOGIN and with `client.pem` of the folder.

    It passes on only GET requests. Its certificate is signed by `ca.pem`.
    """

    class Gate(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            wanted = f"Basic {base64.b64encode(LOGIN.encode()).decode()}"
            is_known = self.headers["Authorization"] == wanted
            status, body = get(url, self.path) if is_known else (401, b"{}")
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    certify(folder)
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=folder / "ca.pem")
    tls.load_cert_chain(folder / "server.pem", folder / "server.key")
    tls.verify_mode = ssl.CERT_REQUIRED
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Gate) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"https://127.0.0.1:{server.server_port}{urlsplit(url).path}"
        finally:
            server.shutdown()


def certify(folder):
    # Python rejects a CA that does not state this usage.
    signs = "-addext keyUsage=keyCertSign"
    signed = "-CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE"
    signed += " -addext subjectAltName=IP:127.0.0.1"
    for name, more in [("ca", signs), ("server", signed), ("client", signed)]:
        new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
        files = f"-subj /CN={name} -keyout {name}.key -out {name}.pem"
        subprocess.run(f"{new} {files} {more}".split(), cwd=folder, check=True, capture_output=True)
