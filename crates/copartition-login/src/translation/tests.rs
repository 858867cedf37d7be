use super::*;

fn file(text: &str) -> Properties {
    let mut properties = Properties::default();
    properties.add_file("f", text.as_bytes()).unwrap_or_default();
    properties
}

fn told(properties: &Properties) -> Result<Vec<(String, String)>, String> {
    let settings = properties.to_librdkafka_config().map_err(|why| why.to_string())?.settings;
    Ok(settings.into_iter().map(|setting| (setting.name, setting.value)).collect())
}

#[track_caller]
fn becomes(text: &str, expected: &[(&str, &str)]) {
    let expected: Vec<_> =
        expected.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
    assert_eq!(told(&file(text)), Ok(expected), "{text}");
}

#[track_caller]
fn refused(text: &str, expected: &str) {
    let got = told(&file(text)).err().unwrap_or_default();
    assert!(got.contains(expected), "{text}: {got}");
}

#[test]
fn a_given_setting_follows_the_default_that_it_replaces_under_another_name() {
    let defaults = [("fetch.wait.max.ms", "100"), ("fetch.message.max.bytes", "1"), ("a", "1")];
    let given = file("fetch.max.wait.ms=7\nmax.partition.fetch.bytes=8\na=2");
    let settings = told(&given.with_defaults(defaults.into_iter())).unwrap_or_default();
    let lines: Vec<_> = settings.iter().map(|(name, it)| format!("{name}={it}")).collect();
    // librdkafka keeps the last value of a setting.
    let expected = [
        "fetch.wait.max.ms=100",
        "fetch.message.max.bytes=1",
        "fetch.wait.max.ms=7",
        "max.partition.fetch.bytes=8",
        "a=2",
    ];
    assert_eq!(lines, expected);
}

const PLAIN: &str = "org.apache.kafka.common.security.plain.PlainLoginModule";
const OAUTH: &str = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";

#[test]
fn lines_are_names_and_values_with_comments_and_joined_lines() {
    becomes(
        "\u{feff}# a=1\r\n! b=2\r\n\r\nclient.id = x y \r\nclient.rack: r=1\nan.empty=\n\
         bootstrap.servers=a:1,\\\n   b:2\n",
        &[
            ("client.id", "x y"),
            ("client.rack", "r=1"),
            ("an.empty", ""),
            ("bootstrap.servers", "a:1,b:2"),
        ],
    );
}

#[test]
fn the_last_value_of_a_name_wins() {
    let mut properties = file("client.id=a\nclient.rack=r\nclient.id=b\n");
    properties.add("client.rack", "s");
    let expected = [("client.id", "b"), ("client.rack", "s")];
    let expected = expected.map(|(name, value)| (name.to_string(), value.to_string()));
    assert_eq!(told(&properties), Ok(expected.to_vec()));
}

#[test]
fn a_backslash_escapes_only_in_javas_files() {
    becomes(r"ssl.key.password=a\\b\u0041", &[("ssl.key.password", r"a\\b\u0041")]);
    becomes(
        "key.serializer=x\nssl.key.password=a\\\\b\\u0041\\ud83d\\ude00\\t\\=",
        &[("key.serializer", "x"), ("ssl.key.password", "a\\bA😀\t=")],
    );
}

#[test]
fn javas_other_spellings_are_read_as_java_reads_them() {
    becomes(
        "# C:\\users\rbootstrap.servers=PLAINTEXT\\://a\\:1, b\\:2\rclient.id \t x=y\racks 1\\",
        &[("bootstrap.servers", "a:1,b:2"), ("client.id", "x=y"), ("acks", "1")],
    );
    becomes("sasl.password=a\\\nacks=1", &[("sasl.password", "a\\"), ("acks", "1")]);
    becomes(r"sasl.password=a\:b", &[("sasl.password", r"a\:b")]);
}

/// The expected names are those of `openssl ciphers -stdname`.
#[test]
fn ciphers_get_the_names_of_openssl() {
    becomes(
        "ssl.cipher.suites=TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,\
         TLS_RSA_WITH_AES_128_CBC_SHA,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
        &[(
            "ssl.cipher.suites",
            "ECDHE-RSA-AES256-GCM-SHA384:AES128-SHA:ECDHE-ECDSA-CHACHA20-POLY1305",
        )],
    );
    becomes("ssl.cipher.suites=TLS_AES_128_GCM_SHA256", &[]);
    becomes("ssl.cipher.suites=HIGH:!aNULL", &[("ssl.cipher.suites", "HIGH:!aNULL")]);
}

#[test]
fn settings_for_groups_and_writing_are_left_out() {
    let text: String =
        DECIDED_HERE.iter().flat_map(|name| [name, "=x\n", "topic.", name, "=y\n"]).collect();
    becomes(&text, &[]);
    becomes("topic.consume.callback.max.messages=5", &[("consume.callback.max.messages", "5")]);
}

#[test]
fn a_jaas_login_becomes_a_user_and_a_password() {
    let login = |module: &str, user: &str| {
        format!(
            "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n\
             sasl.jaas.config={module} required \\\n  username=\"{user}\" \\\n  \
             password='p;= \\\\\\\\\"';\n"
        )
    };
    let expected = |user| {
        [
            ("security.protocol", "SASL_SSL"),
            ("sasl.mechanism", "PLAIN"),
            ("sasl.username", user),
            ("sasl.password", "p;= \\\""),
        ]
    };
    becomes(&login(PLAIN, "us\\\\\"er"), &expected("us\"er"));
    becomes(&login("a.scram.ScramLoginModule", "u"), &expected("u"));
}

#[test]
fn an_oauthbearer_login_becomes_a_client_at_its_token_endpoint() {
    becomes(
        &format!(
            "security.protocol=sasl_ssl\nsasl.mechanism=OAUTHBEARER\n\
             sasl.login.callback.handler.class=a.OAuthBearerLoginCallbackHandler\n\
             sasl.oauthbearer.token.endpoint.url=http://issuer/token\n\
             sasl.jaas.config={OAUTH} required clientId=c clientSecret=\"s\" scope=\"a b\" \
             extension_logicalCluster=lkc-1 extension_identityPoolId=p;"
        ),
        &[
            ("security.protocol", "sasl_ssl"),
            ("sasl.mechanism", "OAUTHBEARER"),
            ("sasl.oauthbearer.token.endpoint.url", "http://issuer/token"),
            ("sasl.oauthbearer.method", "oidc"),
            ("sasl.oauthbearer.client.id", "c"),
            ("sasl.oauthbearer.client.secret", "s"),
            ("sasl.oauthbearer.scope", "a b"),
            ("sasl.oauthbearer.extensions", "logicalCluster=lkc-1,identityPoolId=p"),
        ],
    );
    becomes(
        &format!(
            "security.protocol=SASL_PLAINTEXT\n\
             sasl.jaas.config={OAUTH} required unsecuredLoginStringClaim_sub=\"alice\";"
        ),
        &[
            ("security.protocol", "SASL_PLAINTEXT"),
            ("enable.sasl.oauthbearer.unsecure.jwt", "true"),
            ("sasl.oauthbearer.config", "principal=alice"),
        ],
    );
}

#[test]
fn a_login_that_cannot_be_used_is_refused_without_its_secrets() {
    let protocol = "security.protocol=SASL_SSL\nsasl.jaas.config=";
    let krb = "com.sun.security.auth.module.Krb5LoginModule";
    refused(
        &format!("{protocol}{krb} required useKeyTab=true;"),
        "got Kerberos (GSSAPI, the default of sasl.mechanism); dump the topic with `kafka-",
    );
    refused(
        &format!("{protocol}{PLAIN} required username=u;"),
        "sasl.jaas.config must have the option password, got none",
    );
    for wrong in ["required password=secret;", "secret", "required p=\"secret;", "needed p=q;"] {
        refused(&format!("{protocol}{PLAIN} {wrong}"), "sasl.jaas.config must ");
        let got = told(&file(&format!("{protocol}{PLAIN} {wrong}"))).err().unwrap_or_default();
        assert!(!got.contains("secret"), "{got}");
    }
    becomes(&format!("sasl.jaas.config={krb} required;"), &[]);
    let bearer = "security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n";
    refused(bearer, "OAUTHBEARER needs a token: ");
    let iam = "software.amazon.msk.auth.iam";
    for login in [
        format!("{protocol}{iam}.IAMLoginModule required;"),
        format!(
            "{bearer}sasl.login.callback.handler.class={iam}.IAMOAuthBearerLoginCallbackHandler"
        ),
    ] {
        refused(&login, "MSK IAM needs a token: keep this file, and add --token-command");
    }
}

#[test]
fn stores_in_pem_are_translated() {
    becomes(
        "security.protocol=SSL\nssl.truststore.type=PEM\nssl.truststore.location=ca.pem\n\
         ssl.truststore.password=x\nssl.keystore.type=PEM\nssl.keystore.location=me.pem\n\
         ssl.keystore.password=x\nssl.key.password=y\n\
         ssl.endpoint.identification.algorithm=\n",
        &[
            ("security.protocol", "SSL"),
            ("ssl.key.password", "y"),
            ("ssl.endpoint.identification.algorithm", "none"),
            ("ssl.ca.location", "ca.pem"),
            ("ssl.certificate.location", "me.pem"),
            ("ssl.key.location", "me.pem"),
        ],
    );
    becomes(
        "ssl.truststore.certificates=-----BEGIN CERTIFICATE----- \\\n  AB \\\n  C= \\\n  \
         -----END CERTIFICATE-----\nssl.keystore.certificate.chain=D\nssl.keystore.key=K\n",
        &[
            ("ssl.ca.pem", "-----BEGIN CERTIFICATE-----\nABC=\n-----END CERTIFICATE-----\n"),
            ("ssl.certificate.pem", "D\n"),
            ("ssl.key.pem", "K\n"),
        ],
    );
}

#[test]
fn a_store_is_read_unless_it_is_replaced_or_not_needed() {
    let trust = "security.protocol=SSL\nssl.truststore.location=t.jks\n";
    refused(trust, "ssl.truststore.location: t.jks: ");
    refused(
        "security.protocol=SSL\nssl.keystore.location=k.jks\n",
        "ssl.keystore.location: k.jks: ",
    );
    becomes(
        &format!("{trust}ssl.ca.location=ca.pem"),
        &[("security.protocol", "SSL"), ("ssl.ca.location", "ca.pem")],
    );
    becomes("ssl.truststore.location=t.jks\nssl.keystore.location=k.jks\n", &[]);
}
