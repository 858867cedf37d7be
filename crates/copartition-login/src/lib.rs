//! Reads the login to a Kafka cluster, for the `copartition` command and for the copy of a topic.
//!
//! [`Properties`] are the user's settings, with the names of Java's client or of librdkafka.
//! [`Properties::for_librdkafka`] translates them to a [`ClientConfig`]. On the way it reads Java's
//! truststore and keystore into memory, as a [`Store`]. A [`TokenCommand`] runs the user's program that
//! prints a token. No message has a password, a private key or a token.

mod client_config;
mod jaas;
pub mod lines;
mod login;
mod properties;
mod providers;
mod store;
mod store_settings;
pub mod text;
mod tls;
mod token;
mod token_endpoint;
mod translation;

pub use client_config::ClientConfig;
pub use properties::{Properties, Property};
pub use store::{KeyEntry, Store, StoreError};
// The fuzz target calls it without a program.
#[doc(hidden)]
pub use token::output::parse as parse_token;
pub use token::{Token, TokenCommand};
