//! Whether the quotes around a value in a file reach the client.

use super::file_setting::SettingValue;

/// What the program that reads a file does with the quotes around a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Quotes {
    /// They are a part of the value.
    Kept,
    /// They only mark where the value starts and ends.
    Removed,
    /// The client has no reader of its own for this syntax.
    Unknown,
}

/// Tools and frameworks that are built on librdkafka, and whose settings are written in a language
/// with strings.
const WITH_STRINGS: [&str; 6] =
    ["bytewax", "clickhouse", "faststream.confluent", "quixstreams", "risingwave", "vector"];
/// The clients of .NET, whose `IniStreamConfigurationProvider` removes double quotes and keeps single ones.
const INI_REMOVES_DOUBLE: [&str; 2] = ["confluent-kafka-dotnet", "streamiz"];
/// PHP's `parse_ini_file` removes both kinds of quotes.
const INI_REMOVES: [&str; 1] = ["php-rdkafka"];
/// Python's `configparser` keeps quotes, and so do the readers of these tools.
const INI_KEEPS: [&str; 4] = ["confluent-kafka", "fluent-bit", "kcat", "librdkafka"];

impl Quotes {
    /// `has_properties` is whether the client takes the properties of Java or of librdkafka. Neither
    /// Java's `Properties` nor kcat's `-F` knows quotes.
    pub(super) fn for_value(value: &SettingValue, client: &str, has_properties: bool) -> Self {
        match value {
            SettingValue::Exact(_) => Self::Kept,
            _ if !has_properties || WITH_STRINGS.contains(&client) => Self::Removed,
            SettingValue::Ini(text) if INI_REMOVES_DOUBLE.contains(&client) => {
                if text.expose().trim().starts_with('\'') { Self::Kept } else { Self::Removed }
            }
            SettingValue::Ini(_) if INI_REMOVES.contains(&client) => Self::Removed,
            SettingValue::Ini(_) if !INI_KEEPS.contains(&client) => Self::Unknown,
            _ => Self::Kept,
        }
    }
}
