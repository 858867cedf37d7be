//! A client's configuration: to connect with, and to check.

mod dotenv;
mod file;
mod jaas;
mod json;
mod lines;
mod login;
mod properties;
mod providers;
mod text;
mod tls;
mod translation;
mod tree;
mod yaml;

pub use file::{read_settings, settings_of};
#[cfg(feature = "librdkafka")]
pub(crate) use login::with_way_out;
pub use properties::{Properties, Property};
