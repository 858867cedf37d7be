//! Tests the translation from the text of a properties file to librdkafka's settings.

use super::*;

const PLAIN_MODULE: &str = "org.apache.kafka.common.security.plain.PlainLoginModule";
const OAUTH_MODULE: &str = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";

/// Returns the properties of a file with this text.
fn parse_file(text: &str) -> Properties {
    let mut properties = Properties::default();
    properties.add_file("f", text.as_bytes()).unwrap_or_default();
    properties
}

/// Returns the name and value of each librdkafka setting, or the error message.
fn translate(properties: &Properties) -> Result<Vec<(String, String)>, String> {
    let config = properties.to_librdkafka_config().map_err(|error| error.to_string())?;
    Ok(config.settings.into_iter().map(|setting| (setting.name, setting.value)).collect())
}

/// Asserts that a file with this text translates to exactly these settings, in this order.
#[track_caller]
fn assert_translates_to(text: &str, expected: &[(&str, &str)]) {
    let expected: Vec<_> =
        expected.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
    assert_eq!(translate(&parse_file(text)), Ok(expected), "{text}");
}

/// Asserts that the translation of a file with this text fails with an error that contains
/// `expected`.
#[track_caller]
fn assert_rejected(text: &str, expected: &str) {
    let error = translate(&parse_file(text)).err().unwrap_or_default();
    assert!(error.contains(expected), "{text}: {error}");
}

#[test]
fn a_user_setting_comes_after_a_default_that_is_set_under_its_alias() {
    let defaults = [("fetch.wait.max.ms", "100"), ("fetch.message.max.bytes", "1"), ("a", "1")];
    let user_settings = parse_file("fetch.max.wait.ms=7\nmax.partition.fetch.bytes=8\na=2");
    let settings =
        translate(&user_settings.with_defaults(defaults.into_iter())).unwrap_or_default();
    let lines: Vec<_> = settings.iter().map(|(name, value)| format!("{name}={value}")).collect();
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

#[test]
fn comments_are_skipped_and_continuation_lines_are_joined() {
    assert_translates_to(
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
    let mut properties = parse_file("client.id=a\nclient.rack=r\nclient.id=b\n");
    properties.add("client.rack", "s");
    let expected = [("client.id", "b"), ("client.rack", "s")];
    let expected = expected.map(|(name, value)| (name.to_string(), value.to_string()));
    assert_eq!(translate(&properties), Ok(expected.to_vec()));
}

#[test]
fn a_backslash_is_an_escape_character_only_in_a_file_for_java() {
    assert_translates_to(r"ssl.key.password=a\\b\u0041", &[("ssl.key.password", r"a\\b\u0041")]);
    assert_translates_to(
        "key.serializer=x\nssl.key.password=a\\\\b\\u0041\\ud83d\\ude00\\t\\=",
        &[("key.serializer", "x"), ("ssl.key.password", "a\\bA😀\t=")],
    );
}

#[test]
fn rare_java_syntax_is_parsed_like_java_except_in_sasl_password() {
    assert_translates_to(
        "# C:\\users\rbootstrap.servers=PLAINTEXT\\://a\\:1, b\\:2\rclient.id \t x=y\racks 1\\",
        &[("bootstrap.servers", "a:1,b:2"), ("client.id", "x=y"), ("acks", "1")],
    );
    assert_translates_to("sasl.password=a\\\nacks=1", &[("sasl.password", "a\\"), ("acks", "1")]);
}

/// The expected values follow `read_conf_file` of kcat.
#[test]
fn a_file_for_kcat_loses_only_the_backslashes_before_a_colon_or_an_equals_sign() {
    assert_translates_to(r"sasl.password=a\=\:b\\=c\d", &[("sasl.password", r"a=:b=c\d")]);
    assert_translates_to(
        "bootstrap.servers=a\\:1\nsasl.password=a\\b",
        &[("bootstrap.servers", "a:1"), ("sasl.password", r"a\b")],
    );
}

#[test]
fn the_isolation_level_counts_only_outside_of_a_file() {
    let mut properties = parse_file("isolation.level=read_uncommitted");
    assert_eq!(translate(&properties), Ok(Vec::new()));
    assert!(!properties.reads_uncommitted());

    properties.add("isolation.level", "read_uncommitted");
    let expected = ("isolation.level".to_string(), "read_uncommitted".to_string());
    assert_eq!(translate(&properties), Ok(vec![expected]));
    assert!(properties.reads_uncommitted());
}

/// The expected names are those of `openssl ciphers -stdname`.
#[test]
fn cipher_suites_are_translated_to_openssl_names() {
    assert_translates_to(
        "ssl.cipher.suites=TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,\
         TLS_RSA_WITH_AES_128_CBC_SHA,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
        &[(
            "ssl.cipher.suites",
            "ECDHE-RSA-AES256-GCM-SHA384:AES128-SHA:ECDHE-ECDSA-CHACHA20-POLY1305",
        )],
    );
    assert_translates_to("ssl.cipher.suites=TLS_AES_128_GCM_SHA256", &[]);
    assert_translates_to("ssl.cipher.suites=HIGH:!aNULL", &[("ssl.cipher.suites", "HIGH:!aNULL")]);
}

#[test]
fn settings_for_groups_commits_and_topic_creation_are_dropped() {
    let text: String = TOOL_CONTROLLED_SETTINGS
        .iter()
        .flat_map(|name| [name, "=x\n", "topic.", name, "=y\n"])
        .collect();
    assert_translates_to(&text, &[]);
    assert_translates_to(
        "topic.consume.callback.max.messages=5",
        &[("consume.callback.max.messages", "5")],
    );
}

#[test]
fn plain_and_scram_login_modules_become_a_username_and_a_password() {
    // Values are unescaped twice: first as a Java property, and then as a JAAS string.
    let file_text = |module: &str, user: &str| {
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
    assert_translates_to(&file_text(PLAIN_MODULE, "us\\\\\"er"), &expected("us\"er"));
    assert_translates_to(&file_text("a.scram.ScramLoginModule", "u"), &expected("u"));
}

#[test]
fn an_oauthbearer_login_module_becomes_oidc_or_unsecured_token_settings() {
    assert_translates_to(
        &format!(
            "security.protocol=sasl_ssl\nsasl.mechanism=OAUTHBEARER\n\
             sasl.login.callback.handler.class=a.OAuthBearerLoginCallbackHandler\n\
             sasl.oauthbearer.token.endpoint.url=http://issuer/token\n\
             sasl.jaas.config={OAUTH_MODULE} required clientId=c clientSecret=\"s\" scope=\"a b\" \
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
    assert_translates_to(
        &format!(
            "security.protocol=SASL_PLAINTEXT\n\
             sasl.jaas.config={OAUTH_MODULE} required unsecuredLoginStringClaim_sub=\"alice\";"
        ),
        &[
            ("security.protocol", "SASL_PLAINTEXT"),
            ("enable.sasl.oauthbearer.unsecure.jwt", "true"),
            ("sasl.oauthbearer.config", "principal=alice"),
        ],
    );
}

#[test]
fn unusable_authentication_is_rejected_without_quoting_secrets() {
    let jaas_prefix = "security.protocol=SASL_SSL\nsasl.jaas.config=";
    let kerberos_module = "com.sun.security.auth.module.Krb5LoginModule";
    assert_rejected(
        &format!("{jaas_prefix}{kerberos_module} required useKeyTab=true;"),
        "got Kerberos (GSSAPI, the default of sasl.mechanism); dump the topic with `kafka-",
    );
    assert_rejected(
        &format!("{jaas_prefix}{PLAIN_MODULE} required username=u;"),
        "sasl.jaas.config is missing the option password",
    );
    let syntax_error = "sasl.jaas.config must have the form ";
    for (invalid_syntax, expected_error) in [
        ("required password=secret;", "sasl.jaas.config is missing the option username"),
        ("secret", syntax_error),
        ("required p=\"secret;", syntax_error),
        ("needed p=q;", syntax_error),
    ] {
        assert_rejected(&format!("{jaas_prefix}{PLAIN_MODULE} {invalid_syntax}"), expected_error);
        let error =
            translate(&parse_file(&format!("{jaas_prefix}{PLAIN_MODULE} {invalid_syntax}")))
                .err()
                .unwrap_or_default();
        assert!(!error.contains("secret"), "{error}");
    }

    // Without SASL, the login module is not used.
    assert_translates_to(&format!("sasl.jaas.config={kerberos_module} required;"), &[]);

    let oauthbearer = "security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n";
    assert_rejected(oauthbearer, "OAUTHBEARER needs a token: ");

    let iam_package = "software.amazon.msk.auth.iam";
    for text in [
        format!("{jaas_prefix}{iam_package}.IAMLoginModule required;"),
        format!(
            "{oauthbearer}sasl.login.callback.handler.class=\
             {iam_package}.IAMOAuthBearerLoginCallbackHandler"
        ),
    ] {
        assert_rejected(&text, "MSK IAM needs a token: keep this file, and add --token-command");
    }
}

#[test]
fn pem_stores_become_librdkafka_certificate_settings() {
    assert_translates_to(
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
    assert_translates_to(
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
fn a_store_is_read_unless_it_is_overridden_or_the_protocol_has_no_tls() {
    // The files do not exist, so an error shows that a store was read.
    let with_truststore = "security.protocol=SSL\nssl.truststore.location=t.jks\n";
    assert_rejected(with_truststore, "ssl.truststore.location: t.jks: ");
    assert_rejected(
        "security.protocol=SSL\nssl.keystore.location=k.jks\n",
        "ssl.keystore.location: k.jks: ",
    );
    assert_translates_to(
        &format!("{with_truststore}ssl.ca.location=ca.pem"),
        &[("security.protocol", "SSL"), ("ssl.ca.location", "ca.pem")],
    );
    assert_translates_to("ssl.truststore.location=t.jks\nssl.keystore.location=k.jks\n", &[]);
}

#[test]
fn errors_name_the_flag_that_supplies_the_token_command() -> Result<(), copartition_message::Error>
{
    const FLAG: &str = "--new-token-command";
    let parse =
        |text| crate::TokenCommand::from_flag(FLAG, text, std::time::Duration::from_secs(60));
    let mut properties = Properties::with_token_flag(FLAG);
    properties.add_pair("security.protocol=SASL_SSL")?;
    properties.add_pair("sasl.mechanism=OAUTHBEARER")?;
    let missing = properties.to_librdkafka_config().err();
    properties.add_pair("sasl.mechanism=PLAIN")?;
    let conflicting = properties.set_token_command(parse("false")?.into()).err();

    let errors = [missing, conflicting, parse("").err(), parse("...").err()];
    let failed = parse("false")?.wait_for_valid_token(|| false).err();
    for message in
        errors.map(|error| error.map(|error| error.to_string())).into_iter().chain([failed])
    {
        let message = message.unwrap_or_default();
        assert!(message.contains(FLAG) && !message.contains("--token-command"), "{message}");
    }
    Ok(())
}
