//! Decides whether the quotes around a value in a configuration file reach the client.
//!
//! That depends on the program that reads the file. With `partitioner="murmur2"`, kcat passes the
//! quotes on to librdkafka, which rejects the value. PHP removes them, and the same line works.

use super::file_setting::SettingValue;

/// What the program that reads a file does with the quotes around a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QuoteHandling {
    /// The quotes become part of the value.
    Kept,
    /// The quotes only delimit the value.
    Removed,
    /// The client has no standard parser for this syntax, so the application decides.
    Unknown,
}

/// Tools and frameworks that are built on librdkafka, but are configured in a language with string
/// literals.
const CLIENTS_WITH_STRING_LITERALS: [&str; 6] =
    ["bytewax", "clickhouse", "faststream.confluent", "quixstreams", "risingwave", "vector"];

/// The .NET clients. `IniStreamConfigurationProvider` removes double quotes and keeps single ones.
const INI_REMOVES_DOUBLE_QUOTES: [&str; 2] = ["confluent-kafka-dotnet", "streamiz"];

/// The PHP clients. `parse_ini_file` removes both kinds of quotes.
const INI_REMOVES_ALL_QUOTES: [&str; 1] = ["php-rdkafka"];

/// The clients whose INI parser keeps quotes, as Python's `configparser` does.
const INI_KEEPS_QUOTES: [&str; 4] = ["confluent-kafka", "fluent-bit", "kcat", "librdkafka"];

impl QuoteHandling {
    /// Returns what happens to any quotes around `value` on their way to `client`.
    ///
    /// `accepts_properties` is whether the client takes the properties of Java or of librdkafka.
    /// Neither Java's `Properties` class nor kcat's `-F` option treats quotes specially.
    pub(super) fn for_value(value: &SettingValue, client: &str, accepts_properties: bool) -> Self {
        // An `Exact` value is what the program receives, so any quotes that are still in it are
        // data. For example, the YAML `partitioner: '"murmur2"'` keeps its inner quotes.
        if matches!(value, SettingValue::Exact(_)) {
            return Self::Kept;
        }
        // A client that takes no properties is configured in code or in a language of its own. The
        // line is then read as such code, in which quotes only delimit a string, as in kafkajs'
        // `createPartitioner="LegacyPartitioner"`.
        if !accepts_properties || CLIENTS_WITH_STRING_LITERALS.contains(&client) {
            return Self::Removed;
        }
        // A properties file keeps quotes. For an INI file, it depends on the client's parser.
        let SettingValue::Ini(text) = value else { return Self::Kept };

        if INI_REMOVES_DOUBLE_QUOTES.contains(&client) {
            let has_single_quotes = text.expose().trim().starts_with('\'');
            if has_single_quotes { Self::Kept } else { Self::Removed }
        } else if INI_REMOVES_ALL_QUOTES.contains(&client) {
            Self::Removed
        } else if INI_KEEPS_QUOTES.contains(&client) {
            Self::Kept
        } else {
            Self::Unknown
        }
    }
}
