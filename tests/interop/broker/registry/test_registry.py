"""Keys with a schema, against a real registry. The expected bytes are confluent-kafka's."""

import json
import subprocess

import pytest
from confluent_kafka import murmur2
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory
from kafka_broker import free_ports
from schema_registry import LOGIN, apicurio, gate
from staged import answer, run

ID = {"name": "id", "type": "long"}
REGION = {"name": "region", "type": "string", "default": "eu"}
# The newer default would ask for an interface that this registry does not have.
BY_TOPIC = {"subject.name.strategy": lambda context, record: f"{context.topic}-key"}


@pytest.fixture(scope="module")
def url(tmp_path_factory):
    with apicurio(tmp_path_factory.mktemp("registry")) as url:
        yield url


@pytest.fixture(scope="module")
def registry(url):
    return SchemaRegistryClient({"url": url, "timeout": 120})


def without_a_server():
    """confluent-kafka's own stand-in. Apicurio refuses a JSON Schema of a plain string."""
    return SchemaRegistryClient.new_client({"url": "mock://"})


def record(*fields):
    return {"type": "record", "name": "Key", "namespace": "shop", "fields": fields}


def written(serializer, topic, value):
    return serializer(value, SerializationContext(topic, MessageField.KEY))


def avro(registry, topic, schema, value):
    return written(AvroSerializer(registry, json.dumps(schema), conf=BY_TOPIC), topic, value)


def json_schema(registry, topic, schema, value):
    schema = json.dumps({"title": "Key"} | schema)
    return written(JSONSerializer(schema, registry, conf=BY_TOPIC), topic, value)


def protobuf(registry, topic, fields, values, before=0):
    """The key is the message after so many others in its file."""
    file = descriptor_pb2.FileDescriptorProto(name="key.proto", package="shop", syntax="proto3")
    for at in range(before):
        file.message_type.add(name=f"Other{at}")
    message = file.message_type.add(name="Key")
    for number, (name, kind) in enumerate(fields.items(), 1):
        message.field.add(name=name, number=number, type=f"TYPE_{kind}", label="LABEL_OPTIONAL")
    pool = descriptor_pool.DescriptorPool()
    pool.Add(file)
    key = message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Key"))
    return written(ProtobufSerializer(key, registry, BY_TOPIC), topic, key(**values))


def versions(url, topic, text, *more):
    where = answer("where", text, "-n", 12, "-t", topic, "--schema-registry", url, *more)
    for version in where["versions"]:
        assert version["partition"] == murmur2(bytes.fromhex(version["key_hex"]), 12)
    assert where["key_hex"] == where["versions"][-1]["key_hex"]
    return [bytes.fromhex(version["key_hex"]) for version in where["versions"]]


def decoded(url, key):
    (given,) = answer("key", key.hex(), "--as", "hex", "--schema-registry", url)["keys"]
    return json.loads(given["key_decoded"])


def schema_id(key):
    return int.from_bytes(key[1:5])


AVRO = {
    "string": ("string", "user-1", "user-1"),
    "digits": ("string", "42", "42"),
    "long-text": ("string", "é" * 100, "é" * 100),
    "int": ("int", -42, "-42"),
    "long": ("long", 2**53 + 1, str(2**53 + 1)),
    "union": (["null", "string", "long"], 42, "42"),
    "fields": (
        record(
            {"name": "tenant", "type": ["null", "string"]},
            {"name": "kind", "type": {"type": "enum", "name": "Kind", "symbols": ["A", "B"]}},
            {"name": "path", "type": {"type": "array", "items": "int"}},
            {"name": "open", "type": "boolean"},
            ID,
        ),
        {"tenant": "acme", "kind": "B", "path": [1, 300], "open": True, "id": 42},
        '{"id": 42, "open": true, "path": [1, 300], "kind": "B", "tenant": "acme"}',
    ),
}


@pytest.mark.parametrize("name", AVRO)
def test_avro_keys_are_the_bytes_of_the_real_serializer(url, registry, name):
    schema, value, text = AVRO[name]
    key = avro(registry, f"avro-{name}", schema, value)
    assert versions(url, f"avro-{name}", text) == [key]
    assert decoded(url, key) == value


def test_a_value_has_a_key_under_each_version_of_its_schema(url, registry):
    number, text = {"type": "integer"}, {"type": "string"}
    one = {"type": "object", "properties": {"id": number}, "required": ["id"]}
    two = one | {"properties": {"id": number, "region": text}}
    for value, texts in [
        ({"id": 42}, ["42", '{"id":42}']),
        ({"region": "us", "id": 42}, ['{"region": "us", "id": 42}']),
    ]:
        wider = {"id": "INT64", "region": "STRING"}
        keys = {
            "avro": [
                avro(registry, "avro", record(ID), {"id": 42}),
                avro(registry, "avro", record(ID, REGION), value),
            ],
            "proto": [
                protobuf(registry, "proto", {"id": "INT64"}, {"id": 42}),
                protobuf(registry, "proto", wider, value),
            ],
            "json": [
                json_schema(registry, "json", one, {"id": 42}),
                json_schema(registry, "json", two, value),
            ],
        }
        for topic, expected in keys.items():
            for text in texts:
                assert versions(url, topic, text) == expected, (topic, text)
            assert decoded(url, expected[0]) == {"id": 42}
            assert decoded(url, expected[1]).items() >= value.items()


def test_a_protobuf_key_names_its_message(url, registry):
    key = protobuf(registry, "third", {"name": "STRING"}, {"name": "42"}, before=2)
    assert versions(url, "third", "42", "--message", "Key") == [key]
    assert decoded(url, key) == {"name": "42"}


def test_a_schema_may_refer_to_another_one(url, registry):
    tenant = {"type": "record", "name": "Tenant", "namespace": "shop", "fields": [ID]}
    registry.register_schema("shop/tenant", Schema(json.dumps(tenant), "AVRO"))
    outer = json.dumps(record({"name": "tenant", "type": "shop.Tenant"}))
    schema = Schema(outer, "AVRO", [SchemaReference("shop.Tenant", "shop/tenant", 1)])
    value = {"tenant": {"id": 7}}
    key = written(AvroSerializer(registry, schema, conf=BY_TOPIC), "referring", value)
    assert versions(url, "referring", json.dumps(value)) == [key]


def test_a_schema_id_alone_gives_the_bytes_of_plain_strings_and_numbers():
    registry = without_a_server()
    for form, text, key in [
        ("avro-string", "user-1", avro(registry, "a", "string", "user-1")),
        ("avro-string", "é" * 100, avro(registry, "a", "string", "é" * 100)),
        ("avro-long", "-9000", avro(registry, "b", "long", -9000)),
        ("json-schema-string", 'a"é', json_schema(registry, "c", {"type": "string"}, 'a"é')),
        ("json-schema-integer", "42", json_schema(registry, "d", {"type": "integer"}, 42)),
    ]:
        (given,) = answer("key", text, "--schema-id", schema_id(key))["keys"]
        assert [it["key_hex"] for it in given["forms"] if form in it["names"]] == [key.hex()]


def test_a_schema_file_gives_the_same_bytes(tmp_path):
    registry = without_a_server()
    files = {
        "key.avsc": (json.dumps(record(ID)), avro(registry, "e", record(ID), {"id": 42})),
        "key.proto": (
            'syntax = "proto3"; message Key { sint32 id = 1; }',
            protobuf(registry, "f", {"id": "SINT32"}, {"id": 42}),
        ),
        "key.json": (
            '{"title": "Key", "type": "string"}',
            json_schema(registry, "c", {"type": "string"}, "42"),
        ),
    }
    for name, (text, key) in files.items():
        (tmp_path / name).write_text(text)
        schema = ("--key-schema", tmp_path / name, "--schema-id", schema_id(key))
        assert answer("where", "42", "-n", 12, *schema)["key_hex"] == key.hex()


def test_find_has_the_records_of_every_version(url, registry, new_topic):
    topic = new_topic(12)
    old, new = (
        [avro(registry, topic.name, schema, {"id": it}) for it in range(20)]
        for schema in (record(ID), record(ID, REGION))
    )
    moved = next(it for it in range(1, 20) if murmur2(old[it], 12) != murmur2(new[it], 12))
    find = ("find", moved, "-t", topic.name, "-b", topic.bootstrap_servers)
    find += ("--schema-registry", url)
    topic.send(old)
    # The new version is registered, but no producer uses it yet.
    assert answer(*find)["placed_on"] == murmur2(old[moved], 12)
    topic.send(new)
    found = answer(*find, exits=1)
    assert {(it["schema_id"], it["partition"]) for it in found["records"]} == {
        (schema_id(key), murmur2(key, 12)) for key in (old[moved], new[moved])
    }
    assert [it["schema_id"] for it in found["elsewhere"]] == [schema_id(old[0])]
    rows = map(json.loads, run(*find, "--format", "ndjson", exits=1).stdout.splitlines())
    assert {row["key_hex"] for row in rows} == {old[moved].hex(), new[moved].hex()}


def test_keys_are_shown_decoded_or_as_bytes_if_the_registry_is_down(url, registry, new_topic):
    topic = new_topic(6)
    key = avro(registry, topic.name, record(ID), {"id": 4711})
    for partition in (0, 1):
        topic.send([key], lambda _, partition=partition: partition)
    live = ("-t", topic.name, "-b", topic.bootstrap_servers)
    split = ("split-keys", "--top", 1, *live, "--schema-registry")
    # A broker's client must not stumble over the registry's properties.
    shown = run(*split, url, "-X", "basic.auth.user.info=a:b", exits=1).stdout
    assert f'key {{"id":4711}} (schema id {schema_id(key)})' in shown
    for form in ("table", "json", "csv"):
        assert "4711}" not in run(*split, url, "--redact", "--format", form, exits=1).stdout

    down = f"http://127.0.0.1:{free_ports(1)[0]}"
    done = run(*split, down, exits=1)
    assert f"key 0x{key.hex()}" in done.stdout
    assert done.stderr.count(f"Schema Registry {down}: request failed: ") == 1
    needed = run("where", 42, "-n", 6, "-t", topic.name, "--schema-registry", down, exits=2)
    assert f"Schema Registry {down}: request failed: " in needed.stderr


def test_a_value_or_a_subject_that_does_not_exist_is_an_error(url, registry):
    avro(registry, "strict", record(ID, REGION), {"id": 1})
    for text, subject, told in [
        ("user-1", "strict-key", "the key must fit its schema"),
        ('{"id":1,"regoin":"us"}', "strict-key", "must be among id, region, got regoin"),
        ("42", "absent-key", "subject absent-key does not exist"),
    ]:
        asked = ("where", text, "-n", 6, "--schema-registry", url, "--subject", subject)
        assert told in run(*asked, exits=2).stderr


def test_login_and_certificates_come_from_the_properties(url, registry, tmp_path):
    key = avro(registry, "guarded", "string", "user-1")
    properties = {
        "basic.auth.user.info": (LOGIN, "authentication failed"),
        "schema.registry.ssl.ca.location": (tmp_path / "ca.pem", "certificate"),
        "schema.registry.ssl.certificate.location": (tmp_path / "client.pem", "request failed: "),
    }
    file, page = tmp_path / "client.properties", tmp_path / "page.html"

    def without(left_out):
        lines = [f"{name}={it}" for name, (it, _) in properties.items() if name != left_out]
        file.write_text(
            "\n".join([*lines, f"schema.registry.ssl.key.location={tmp_path}/client.key"])
        )
        return ("where", "user-1", "-n", 6, "-t", "guarded", "-F", file, "--schema-registry")

    with gate(url, tmp_path) as guarded:
        assert answer(*without(None), guarded)["key_hex"] == key.hex()
        for name, (_, told) in properties.items():
            assert told in run(*without(name), guarded, exits=2).stderr
        with_login = guarded.replace("//", f"//{LOGIN.replace('@', '%40')}@")
        done = run(*without("basic.auth.user.info"), with_login, "--html", page)
        assert "s3cret" not in done.stdout + done.stderr + page.read_text()


def test_the_certificates_may_be_in_javas_stores(url, registry, tmp_path):
    key = avro(registry, "stored", "string", "user-1")
    stores = {"truststore": tmp_path / "trust.jks", "keystore": tmp_path / "client.p12"}
    asked = ["where", "user-1", "-n", 6, "-t", "stored", f"-Xbasic.auth.user.info={LOGIN}"]
    for store, path in stores.items():
        asked += [f"-Xschema.registry.ssl.{store}.location={path}"]
        asked += [f"-Xschema.registry.ssl.{store}.password=made-up"]
    with gate(url, tmp_path) as guarded:
        for command in (
            "keytool -importcert -noprompt -file ca.pem -keystore trust.jks -storetype JKS "
            "-storepass made-up",
            "openssl pkcs12 -export -in client.pem -inkey client.key -out client.p12 "
            "-passout pass:made-up",
        ):
            subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True)
        assert answer(*asked, "--schema-registry", guarded)["key_hex"] == key.hex()
