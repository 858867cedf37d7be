//! Reads the login to a Kafka cluster, for the `copartition` command and for the copy of a topic.
//!
//! [`Properties`] are the user's settings, with the names of Java's client or of librdkafka.
//! [`Properties::to_librdkafka_config`] translates them to a [`ClientConfig`]. On the way it reads Java's
//! truststore and keystore into memory, as a [`KeyStore`]. A [`TokenCommand`] runs the user's program that
//! prints a token. No message has a password, a private key or a token.

mod client_config;
mod config_providers;
mod jaas;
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
// The fuzz target calls it without a program.
#[doc(hidden)]
pub use token::output::parse as parse_token;
pub use token::{Token, TokenCommand};
