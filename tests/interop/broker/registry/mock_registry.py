"""A mock of Confluent's Schema Registry, for what Apicurio lacks: contexts, and stored schemas that
it would refuse. It looks ids up like `getSchemaKeyUsingContexts` in confluentinc/schema-registry.
"""

import contextlib
import http.server
import json
import threading
from urllib.parse import parse_qs, unquote, urlsplit


class MockRegistry:
    def __init__(self):
        self.url = None
        self.stored = []
        # The HTTP statuses of the next answers. None closes the connection without an answer.
        self.failures = []

    def add(self, subject, id, schema, deleted=False, **more):
        version = 1 + sum(it["subject"] == subject for it in self.stored)
        text = schema if more.get("schemaType") == "PROTOBUF" else json.dumps(schema)
        stored = {"subject": subject, "version": version, "id": id, "schema": text}
        self.stored.append(stored | {"deleted": deleted} | more)

    def find(self, path, query):
        """Returns the answer to a request, or None if there is none."""
        match path:
            case ["schemas", "types"]:
                return ["AVRO", "JSON", "PROTOBUF"]
            case ["schemas", "ids", id]:
                return self.by_id(int(id), query.get("subject", [""])[0])
            case ["subjects", subject, "versions", *number]:
                versions = {
                    it["version"]: it
                    for it in self.stored
                    if it["subject"] == subject and ("deleted" in query or not it["deleted"])
                }
                return versions.get(int(number[0])) if number else list(versions) or None

    def by_id(self, id, subject):
        context, name = split(subject)
        found = [(*split(it["subject"]), it) for it in self.stored if it["id"] == id]
        exact = [it for *place, it in found if place == [context, name]]
        elsewhere = [it for _, other, it in found if other == name and not context]
        in_context = [it for other, _, it in found if other == context]
        return next(iter(exact + elsewhere + in_context), None)


def split(subject):
    """Returns the context and the name of a subject."""
    return tuple(subject[2:].split(":", 1)) if subject.startswith(":.") else ("", subject)


@contextlib.contextmanager
def mock_registry():
    registry = MockRegistry()

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            url = urlsplit(self.path)
            path = [unquote(part) for part in url.path.strip("/").split("/")]
            status, found = 200, registry.find(path, parse_qs(url.query))
            if registry.failures or found is None:
                status = registry.failures.pop(0) if registry.failures else 404
                found = {"error_code": status, "message": "refused"}
            if status is None:
                return
            body = json.dumps(found).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        registry.url = f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield registry
        finally:
            server.shutdown()
