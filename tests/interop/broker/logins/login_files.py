"""The table of login files. stores.sh writes the stores, and the test fills in the capitals."""

from secured import MODULES, SECRET


def store(kind, file, password=SECRET):
    return f"ssl.{kind}.location={file}\nssl.{kind}.password={password}\n"


def jaas(mechanism, module, options):
    return (
        f"sasl.mechanism={mechanism}\n"
        f"sasl.jaas.config={MODULES}.{module} required \\\n  {options};\n"
    )


def plain(password=SECRET):
    return jaas("PLAIN", "plain.PlainLoginModule", f'username="app" password="{password}"')


def oauth(truststore, secret=SECRET):
    options = f'clientId="app" clientSecret="{secret}" ssl.truststore.location="{truststore}"'
    handler = f"{MODULES}.oauthbearer.OAuthBearerLoginCallbackHandler"
    return (
        f"{SASL_SSL}{TRUST}sasl.login.callback.handler.class={handler}\n"
        "sasl.oauthbearer.token.endpoint.url=ENDPOINT\nsasl.login.retry.backoff.max.ms=200\n"
    ) + jaas("OAUTHBEARER", BEARER, f'{options} ssl.truststore.password="{SECRET}"')


SSL, SASL_SSL, SASL = (f"security.protocol={it}\n" for it in ("SSL", "SASL_SSL", "SASL_PLAINTEXT"))
BEARER = "oauthbearer.OAuthBearerLoginModule"
TRUST, KEY = store("truststore", "trust.jks"), store("keystore", "client.p12")
PEM = "ssl.truststore.type=PEM\nssl.truststore.location="
# After some errors, Java would try again for a minute.
IMPATIENT = "default.api.timeout.ms=2000\nrequest.timeout.ms=2000\n"
APPLICATION = """\
key.serializer=org.apache.kafka.common.serialization.StringSerializer
client.dns.lookup=use_all_dns_ips
session.timeout.ms=45000
group.id=application
acks=1
delivery.timeout.ms=1200000
fetch.max.bytes=100000
fetch.min.bytes=50000
fetch.max.wait.ms=200000
reconnect.backoff.ms=1100
retry.backoff.ms=0
max.poll.records=100
basic.auth.credentials.source=USER_INFO
"""
ASSERTION = f"""\
sasl.oauthbearer.jwt.retriever.class={MODULES}.oauthbearer.JwtBearerJwtRetriever
sasl.oauthbearer.assertion.private.key.file=FOLDER/tokens.key
sasl.oauthbearer.assertion.claim.sub=app
sasl.oauthbearer.assertion.claim.iss=app
sasl.oauthbearer.assertion.claim.aud=kafka
"""
PROVIDER = """\
config.providers=env
config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
"""

# Java, the command and the copy connect with each of these.
CONNECTS = {
    "an application's file": f"{SASL}{plain()}{APPLICATION}basic.auth.user.info=a:{SECRET}\n",
    "a config provider": SASL + PROVIDER + plain("${env:PASSWORD}"),
    "SCRAM": SASL_SSL
    + TRUST
    + jaas(
        "SCRAM-SHA-512",
        "scram.ScramLoginModule",
        f"username=app /* a * b */ password='{SECRET} \"=;'",
    ),
    "an unsigned token": SASL + jaas("OAUTHBEARER", BEARER, 'unsecuredLoginStringClaim_sub="app"'),
    "a token endpoint with its own truststore": oauth("trust.jks"),
    "an encoded client secret": oauth("trust.jks", f"{SECRET}+ ~*")
    + "sasl.oauthbearer.header.urlencode=true\n",
    "a signed assertion": oauth("trust.jks", "unused") + ASSERTION,
    "a truststore without its password": f"{SASL_SSL}{plain()}ssl.truststore.location=trust.jks\n",
    "a keystore without a key": SASL_SSL + plain() + TRUST + store("keystore", "trust.jks"),
    "JKS": SSL
    + TRUST
    + store("keystore", "client.jks")
    + f"ssl.key.password={SECRET}-\\u00e9\\u20ac\n",
    "a keystore with a renewed CA": SSL + TRUST + store("keystore", "renewed.p12"),
    "empty settings of SASL": f"{SSL}{TRUST}{KEY}sasl.mechanism=\nsasl.jaas.config=\n",
    "an option that stands twice": SASL + plain(f'{SECRET}x" password="{SECRET}'),
    "PKCS12 named JKS": SSL + store("truststore", "trust-p12.jks") + KEY,
    "PKCS12 of Java 8": SSL
    + "ssl.truststore.type=PKCS12\nssl.keystore.type=PKCS12\n"
    + store("truststore", "trust-java8.p12")
    + store("keystore", "client-java8.p12"),
    "PEM": f"{SSL}{PEM}root.pem\nssl.keystore.type=PEM\nssl.keystore.location=client-all.pem\n",
}

# Java connects. The command and the copy say these words, and connect after the printed steps.
NEEDS_A_STEP = {
    "only the issuing CA": (
        SSL + KEY + store("truststore", "issuing-only.jks"),
        "root CA is missing",
    ),
    "only the issuing CA in PEM": (f"{SSL}{KEY}{PEM}issuing-only.pem\n", "not its issuer CN=root"),
    "only the broker's certificate": (
        SSL + KEY + store("truststore", "server-only.jks"),
        "not its issuer",
    ),
    "a PEM key with DES": (
        f"{SSL}{TRUST}ssl.keystore.type=PEM\nssl.keystore.location=client-des.pem\n"
        f"ssl.key.password={SECRET}\n",
        "legacy cipher",
    ),
    "a rare cipher": (SSL + KEY + store("truststore", "trust-rc4.p12"), "unsupported cipher"),
    "JCEKS": (
        f"{SSL}{TRUST}ssl.keystore.type=JCEKS\n" + store("keystore", "client.jceks"),
        "JCEKS",
    ),
    "two keys": (SSL + TRUST + store("keystore", "two-keys.p12"), "the keys stranger, client"),
}

# Java connects, and the way out is a setting. A test of its own follows each.
NEEDS_A_SETTING = {
    "a JAAS file": f"{SASL}sasl.mechanism=PLAIN\n",
    "two roots of one subject": f"{SSL}{KEY}{PEM}two-roots.pem\n",
}
JAAS_FILE = f"""\
KafkaClient {{
  {MODULES}.plain.PlainLoginModule required
  username="app"
  password="{SECRET}";
}};
"""

# None of the three connects. The command and the copy say these words.
REFUSED = {
    "a wrong password": (SASL + plain(f"{SECRET}x"), "Authentication failed"),
    "a wrong password for JKS": (
        SSL + KEY + store("truststore", "trust.jks", f"{SECRET}x"),
        "ssl.truststore.password is wrong or missing",
    ),
    "a wrong password for PKCS12": (
        SSL + TRUST + store("keystore", "client.p12", f"{SECRET}x"),
        "ssl.keystore.password is wrong or missing",
    ),
    "no password for the key": (
        SSL + TRUST + store("keystore", "client.jks"),
        "ssl.key.password is wrong or missing",
    ),
    "a wrong client secret": (oauth("trust.jks", f"{SECRET}x"), "app:..."),
    "no keystore": (SSL + TRUST + IMPATIENT, "set ssl.keystore.location to a keystore"),
    "another CA": (SSL + KEY + store("truststore", "stranger.jks"), "from a CA in stranger.jks"),
    "another CA for the token endpoint": (oauth("stranger.jks"), "from a CA in stranger.jks"),
    "another host name": (f"{SSL}{TRUST}{KEY}bootstrap.servers=localhost:PORT\n", "name the host"),
    "nothing marked as trusted": (
        SSL + KEY + store("truststore", "unmarked.p12") + IMPATIENT,
        "contains no trusted certificate",
    ),
}
