//! Reads the settings for connecting and authenticating to a Kafka cluster, and translates them for
//! librdkafka. The `copartition` CLI and the Python topic copier both use this crate.
//!
//! Users usually have a `client.properties` file that was written for the Java client, but our
//! tools connect through librdkafka. The translation has two steps:
//!
//! 1. [`Properties`] collects the user's settings from files and arguments, with the names of
//!    either client.
//! 2. [`Properties::to_librdkafka_config`] converts them to a [`ClientConfig`]. It parses the JAAS
//!    login module, and reads Java's truststore and keystore into memory as a [`KeyStore`].
//!
//! For OAUTHBEARER authentication, a [`TokenCommand`] can run a program of the user that prints a
//! token. No error message of this crate contains a password, a private key or a token.
//!
//! # Glossary
//!
//! - **Property** or **setting**: one `name=value` pair of a client configuration.
//! - **Essential property**: a property that decides where to connect, as whom, or what is read.
//!   An unresolved reference in it is an error, unless it is for a Schema Registry. A tuning
//!   property with such a reference is dropped.
//! - **JAAS login module**: the Java class and its options in the value of `sasl.jaas.config`.
//! - **Key store**: a JKS, PKCS12 or PEM file. As a *truststore* it holds the certificates that the
//!   client trusts, and as a *keystore* it holds the client's own private key and certificate.
//! - **Config provider**: Kafka's mechanism that replaces a *reference* such as `${env:NAME}` in a
//!   value with a secret.
//! - **Token endpoint**: the HTTP server from which librdkafka fetches OAuth tokens by itself.
//! - **Token command**: the program of `--token-command`, which replaces the token endpoint.
//! - **Failure hint**: a suggested fix that is prepared during the translation, and shown only if
//!   librdkafka later reports a matching error.

mod client_config;
mod config_providers;
mod failure_hints;
mod jaas;
mod java_file;
mod login_modules;
mod properties;
pub mod properties_syntax;
mod store;
mod store_translation;
pub mod text_file;
mod tls;
mod tls_server;
mod token;
mod token_endpoint;
mod translation;

pub use client_config::ClientConfig;
pub use properties::{Properties, Property};
pub use store::{KeyEntry, KeyStore, KeyStoreError};
// The fuzz target uses this to parse a token without running a program.
#[doc(hidden)]
pub use token::output::parse as parse_token;
pub use token::{Token, TokenCommand};
