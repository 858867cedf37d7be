//! Builds the kcat and console consumer commands that `where` suggests for reading a partition.

use serde::Serialize;

use crate::error::Error;
use crate::report::shell_quote;

/// The longest topic name that Kafka accepts.
const MAX_TOPIC_NAME_LENGTH: usize = 249;

/// Commands that print the records of a partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ReadCommands {
    /// The partition.
    pub partition: u32,
    /// For kcat: one line per record with offset, timestamp, key and value.
    pub kcat: String,
    /// For the console consumer of Apache Kafka.
    pub console_consumer: String,
}

/// Writes the commands that print a partition from its beginning to its end, ready for a shell.
/// Both join no group, commit nothing and create no topic.
///
/// # Errors
///
/// Returns an error if the topic's name is invalid or starts with a hyphen, or if the brokers are
/// empty or contain control characters. A command must be safe to paste into a shell.
///
/// ```
/// use copartition_analysis::build_read_commands;
///
/// let commands = build_read_commands("localhost:9092", "orders", 5)?;
/// assert_eq!(
///     commands.kcat,
///     r"kcat -C -b localhost:9092 -t orders -p 5 -o beginning -e -q -f '%o\t%T\t%k\t%s\n'"
/// );
/// assert!(build_read_commands("localhost:9092", "orders; rm", 5).is_err());
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
pub fn build_read_commands(
    servers: &str,
    topic: &str,
    partition: u32,
) -> Result<ReadCommands, Error> {
    let is_legal =
        |character: char| character.is_ascii_alphanumeric() || matches!(character, '.' | '_' | '-');

    // The length and the characters follow Kafka's `Topic.validate`. None of these characters is
    // special to the shell or to kcat, but a leading hyphen would look like an option.
    if !(1..=MAX_TOPIC_NAME_LENGTH).contains(&topic.len())
        || !topic.chars().all(is_legal)
        || topic.starts_with('-')
    {
        return Err(Error::new(format_args!(
            "topic must be 1 to 249 letters, digits, dots, underscores and hyphens, got {topic:?}"
        )));
    }
    if servers.is_empty() || servers.contains(char::is_control) {
        return Err(Error::new(format_args!("brokers must be HOST:PORT,..., got {servers:?}")));
    }

    let servers = shell_quote(servers);
    let kcat = format!(
        r"kcat -C -b {servers} -t {topic} -p {partition} -o beginning -e -q -f '%o\t%T\t%k\t%s\n'"
    );
    let print_properties = ["offset", "timestamp", "key"];
    let print_properties =
        print_properties.map(|field| format!(" --property print.{field}=true")).concat();
    let console_consumer = format!(
        "kafka-console-consumer.sh --bootstrap-server {servers} --topic {topic} \
         --partition {partition} --offset earliest --timeout-ms 10000{print_properties} \
         --consumer-property allow.auto.create.topics=false"
    );
    Ok(ReadCommands { partition, kcat, console_consumer })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brokers_are_shell_quoted_in_both_commands() {
        for (servers, quoted) in [
            ("a:9092,b:9092", "'a:9092,b:9092'"),
            ("[::1]:9092", "'[::1]:9092'"),
            ("a:1 b", "'a:1 b'"),
            ("a'$(id)`b", r#""a'"'$(id)`b'"#),
            ("-x", "-x"),
            ("é:1", "'é:1'"),
        ] {
            let commands = build_read_commands(servers, "t", 0).map_err(|error| error.to_string());
            for command in
                commands.iter().flat_map(|commands| [&commands.kcat, &commands.console_consumer])
            {
                assert!(command.contains(&format!(" {quoted} ")), "{servers}: {command}");
            }
            assert!(commands.is_ok());
        }
    }

    #[test]
    fn invalid_topics_and_brokers_are_rejected() {
        for (servers, topic) in
            [("a:1", ""), ("a:1", "a b"), ("a:1", "-x"), ("a:1", "a'b"), ("", "t"), ("a\n:1", "t")]
        {
            assert!(build_read_commands(servers, topic, 0).is_err(), "{servers:?} {topic:?}");
        }
    }
}
