//! Translates the properties of the Java client into those of librdkafka.

use copartition_analysis::Error;

use super::properties::{Properties, Property};
use super::{login, tls};

impl Properties {
    /// Returns the settings with librdkafka's names, in the order in which they were given.
    ///
    /// Settings for groups, commits, and creating or reporting are left out: this crate sets them,
    /// since it only reads.
    ///
    /// # Errors
    ///
    /// A login module or a store that librdkafka cannot use, with what can be done about it.
    pub fn for_librdkafka(&self) -> Result<Vec<Property>, Error> {
        let mut settings = Vec::new();
        for (at, given) in self.given().iter().enumerate() {
            let mut later = self.given().iter().skip(at + 1);
            if !later.any(|later| later.name == given.name) {
                self.translate(given, &mut settings)?;
            }
        }
        if self.protocol_has("SASL") {
            self.check_mechanism(&settings)?;
        }
        fit_bounds(&mut settings);
        Ok(settings)
    }

    fn check_mechanism(&self, settings: &[Property]) -> Result<(), Error> {
        let set = |name: &str| settings.iter().any(|setting| setting.name == name);
        let mechanism = self.get("sasl.mechanism").or(self.get("sasl.mechanisms"));
        let mechanism = mechanism.unwrap_or_default().to_ascii_uppercase();
        let handlers = ["sasl.login.callback.handler.class", "sasl.client.callback.handler.class"];
        let mut handlers = handlers.into_iter().filter_map(|name| self.get(name));
        if mechanism == "AWS_MSK_IAM" || handlers.any(|class| class.contains(".msk.auth.iam.")) {
            return Err(login::refused(login::MSK_IAM));
        }
        // librdkafka would wait for a token, but nothing would fetch it.
        if mechanism == "OAUTHBEARER"
            && !set("sasl.oauthbearer.method")
            && !set("enable.sasl.oauthbearer.unsecure.jwt")
        {
            return Err(login::refused("OAUTHBEARER without sasl.oauthbearer.token.endpoint.url"));
        }
        Ok(())
    }

    fn translate(&self, given: &Property, settings: &mut Vec<Property>) -> Result<(), Error> {
        // kcat's prefix for topic properties. Some global ones have names that start like this too.
        let name = given.name.strip_prefix("topic.");
        let name = name.filter(|name| !name.starts_with("metadata.") && *name != "blacklist");
        let name = name.unwrap_or(&given.name);
        let mut set = |name: &str, value: &str| {
            settings.push(Property { name: name.into(), value: value.into(), ..*given });
        };
        if let Some(why) = self.unresolved(&given.name) {
            // The file may also have the secrets of other services.
            let is_needed = given.is_essential() && !name.contains("registry");
            return if is_needed { Err(Error::asked(why)) } else { Ok(()) };
        }
        match name {
            _ if OF_THE_REGISTRY.iter().any(|start| name.starts_with(start)) => {}
            _ if DECIDED_HERE.contains(&name) || name.starts_with("config.providers") => {}
            "bootstrap.servers" => {
                // Java ignores a listener's name before a server; librdkafka takes it for the protocol.
                let servers =
                    given.value.split(',').filter_map(|it| it.trim().rsplit("://").next());
                set(name, &servers.collect::<Vec<_>>().join(","));
            }
            "fetch.max.wait.ms" => set("fetch.wait.max.ms", &given.value),
            "connections.max.idle.ms" if given.value.starts_with('-') => set(name, "0"),
            "ssl.endpoint.identification.algorithm" if given.value.is_empty() => set(name, "none"),
            "ssl.cipher.suites" => {
                let ciphers = tls::ciphers(&given.value);
                if !ciphers.is_empty() {
                    set(name, &ciphers);
                }
            }
            "sasl.jaas.config" => {
                if self.protocol_has("SASL") {
                    login::settings(&given.value)?.iter().for_each(|(name, it)| set(name, it));
                }
            }
            "sasl.oauthbearer.token.endpoint.url" => {
                set(name, &given.value);
                if self.get("sasl.oauthbearer.method").is_none() {
                    set("sasl.oauthbearer.method", "oidc");
                }
            }
            "ssl.truststore.location" => {
                let has_own = ["ssl.ca.location", "ssl.ca.pem"].iter().any(|own| self.has(own));
                if self.protocol_has("SSL") && !has_own {
                    match self.store_type("ssl.truststore.type", &given.value, "JKS").as_str() {
                        "PEM" => set("ssl.ca.location", &given.value),
                        kind => return Err(truststore_refused(kind)),
                    }
                }
            }
            "ssl.truststore.certificates" => set("ssl.ca.pem", &tls::pem(&given.value)),
            "ssl.keystore.location" => {
                let has_own = ["ssl.certificate.location", "ssl.certificate.pem"];
                if self.protocol_has("SSL") && !has_own.iter().any(|own| self.has(own)) {
                    match self.store_type("ssl.keystore.type", &given.value, "PKCS12").as_str() {
                        "PEM" => {
                            set("ssl.certificate.location", &given.value);
                            set("ssl.key.location", &given.value);
                        }
                        // librdkafka reads these itself, and no other types.
                        "PKCS12" => set(name, &given.value),
                        kind => return Err(keystore_refused(kind)),
                    }
                }
            }
            "ssl.keystore.password" => {
                if self.get("ssl.keystore.type").is_none_or(|it| !it.eq_ignore_ascii_case("PEM")) {
                    set(name, &given.value);
                }
            }
            "ssl.keystore.certificate.chain" => set("ssl.certificate.pem", &tls::pem(&given.value)),
            "ssl.keystore.key" => set("ssl.key.pem", &tls::pem(&given.value)),
            "ssl.truststore.type"
            | "ssl.truststore.password"
            | "ssl.keystore.type"
            | "sasl.login.callback.handler.class" => {}
            _ => set(name, &given.value),
        }
        Ok(())
    }

    fn has(&self, name: &str) -> bool {
        self.get(name).is_some_and(|value| !value.is_empty())
    }

    /// Java only reads its stores and logins if the protocol needs them.
    fn protocol_has(&self, part: &str) -> bool {
        let protocol = self.get("security.protocol").unwrap_or("plaintext").to_ascii_uppercase();
        protocol.split('_').any(|has| has == part)
    }

    /// A store's type in upper case: the given one, or that of its file's name, or the client's
    /// default, which is JKS in Java and PKCS#12 in librdkafka.
    fn store_type(&self, name: &str, location: &str, otherwise: &str) -> String {
        if let Some(kind) = self.get(name) {
            return kind.to_ascii_uppercase();
        }
        let extension = location.rsplit_once('.').map_or("", |(_, extension)| extension);
        match extension.to_ascii_lowercase().as_str() {
            "p12" | "pfx" => "PKCS12",
            "pem" | "crt" => "PEM",
            "jks" => "JKS",
            _ => otherwise,
        }
        .into()
    }
}

/// Pairs of settings, each with its default, of which librdkafka needs the first to be at most the
/// second. Java does not. The default of `fetch.max.bytes` grows as far as needed.
const BOUNDS: [[(&str, u64); 2]; 2] = [
    [("message.max.bytes", 1_000_000), ("fetch.max.bytes", u64::MAX)],
    [("reconnect.backoff.ms", 100), ("reconnect.backoff.max.ms", 10_000)],
];

/// Lowers the first setting of each pair to the second.
fn fit_bounds(settings: &mut Vec<Property>) {
    const LEAST_MESSAGE_BYTES: u64 = 1000;
    for pair @ [(lower, _), (upper, _)] in BOUNDS {
        let given = pair.map(|(name, _)| {
            settings.iter().rfind(|it| it.name == name).and_then(|it| it.value.parse::<u64>().ok())
        });
        let ([low, high], [(_, low_default), (_, high_default)]) = (given, pair);
        let high = high.unwrap_or(high_default);
        if low.unwrap_or(low_default) > high {
            let least = if lower == "message.max.bytes" { LEAST_MESSAGE_BYTES } else { 0 };
            settings.retain(|setting| ![lower, upper].contains(&setting.name.as_str()));
            settings.extend([lower, upper].map(|name| Property {
                name: name.into(),
                value: high.max(least).to_string(),
                in_file: true,
            }));
        }
    }
}

/// Groups, commits, creating and reporting.
const DECIDED_HERE: [&str; 17] = [
    "allow.auto.create.topics",
    "auto.commit.enable",
    "auto.commit.interval.ms",
    "auto.offset.reset",
    "enable.auto.commit",
    "enable.auto.offset.store",
    "enable.metrics.push",
    "enable.partition.eof",
    "group.id",
    "group.instance.id",
    "group.protocol",
    "group.protocol.type",
    "group.remote.assignor",
    "heartbeat.interval.ms",
    "max.poll.interval.ms",
    "partition.assignment.strategy",
    "session.timeout.ms",
];

/// How the names of a Schema Registry's properties start. They are often in the same file.
const OF_THE_REGISTRY: [&str; 3] = ["schema.registry.", "basic.auth.", "bearer.auth."];

fn truststore_refused(kind: &str) -> Error {
    let remedy = match kind {
        "PKCS12" => "openssl pkcs12 -in STORE -nokeys -out ca.pem",
        _ => "keytool -list -rfc -keystore STORE > ca.pem",
    };
    Error::asked(format_args!(
        "ssl.truststore.type must be PEM, got {kind}; `{remedy}` writes one, for -X \
         ssl.ca.location=ca.pem"
    ))
}

fn keystore_refused(kind: &str) -> Error {
    Error::asked(format_args!(
        "ssl.keystore.type must be PEM or PKCS12, got {kind}; `keytool -importkeystore \
         -srckeystore STORE -destkeystore key.p12 -deststoretype PKCS12` writes one, for -X \
         ssl.keystore.location=key.p12 -X ssl.keystore.type=PKCS12"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(text: &str) -> Properties {
        let mut properties = Properties::default();
        properties.add_file("f", text.as_bytes()).unwrap_or_default();
        properties
    }

    fn told(properties: &Properties) -> Result<Vec<(String, String)>, String> {
        let settings = properties.for_librdkafka().map_err(|why| why.to_string())?;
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
                 sasl.oauthbearer.token.endpoint.url=https://issuer/token\n\
                 sasl.jaas.config={OAUTH} required clientId=c clientSecret=\"s\" scope=\"a b\" \
                 extension_logicalCluster=lkc-1 extension_identityPoolId=p;"
            ),
            &[
                ("security.protocol", "sasl_ssl"),
                ("sasl.mechanism", "OAUTHBEARER"),
                ("sasl.oauthbearer.token.endpoint.url", "https://issuer/token"),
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
        for wrong in ["required password=secret;", "secret", "required p=\"secret;", "needed p=q;"]
        {
            refused(&format!("{protocol}{PLAIN} {wrong}"), "sasl.jaas.config must ");
            let got = told(&file(&format!("{protocol}{PLAIN} {wrong}"))).err().unwrap_or_default();
            assert!(!got.contains("secret"), "{got}");
        }
        becomes(&format!("sasl.jaas.config={krb} required;"), &[]);
        let bearer = "security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n";
        refused(bearer, "got OAUTHBEARER without sasl.oauthbearer.token.endpoint.url; dump ");
        let iam = "software.amazon.msk.auth.iam";
        for login in [
            format!("{protocol}{iam}.IAMLoginModule required;"),
            format!(
                "{bearer}sasl.login.callback.handler.class={iam}.IAMOAuthBearerLoginCallbackHandler"
            ),
        ] {
            refused(&login, "got MSK IAM; dump the topic with `kafka-");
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
                ("ssl.ca.location", "ca.pem"),
                ("ssl.certificate.location", "me.pem"),
                ("ssl.key.location", "me.pem"),
                ("ssl.key.password", "y"),
                ("ssl.endpoint.identification.algorithm", "none"),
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
        for store in ["me.p12", "me"] {
            becomes(
                &format!(
                    "security.protocol=SSL\nssl.keystore.location={store}\n\
                     ssl.keystore.password=x\n"
                ),
                &[
                    ("security.protocol", "SSL"),
                    ("ssl.keystore.location", store),
                    ("ssl.keystore.password", "x"),
                ],
            );
        }
    }

    #[test]
    fn other_stores_are_refused_with_the_remedy_unless_they_are_replaced_or_not_needed() {
        let trust = "security.protocol=SSL\nssl.truststore.location=t.jks\n";
        refused(trust, "must be PEM, got JKS; `keytool -list -rfc -keystore STORE > ca.pem`");
        refused(&format!("{trust}ssl.truststore.type=PKCS12"), "`openssl pkcs12 -in STORE");
        let key = "security.protocol=SSL\nssl.keystore.location=k.jks\n";
        refused(key, "must be PEM or PKCS12, got JKS; `keytool -importkeystore");
        becomes(
            &format!("{trust}ssl.ca.location=ca.pem"),
            &[("security.protocol", "SSL"), ("ssl.ca.location", "ca.pem")],
        );
        becomes("ssl.truststore.location=t.jks\nssl.keystore.location=k.jks\n", &[]);
    }
}
