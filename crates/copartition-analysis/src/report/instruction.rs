//! A numbered step of a report, with a command to paste.

use super::{shell_quote, shell_quote_option};

/// One thing to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Instruction {
    pub(crate) text: String,
    /// Settings to choose from.
    pub(crate) setting_lines: Vec<String>,
    pub(crate) command: Option<SuggestedCommand>,
}

/// A command that the report's input completes. Words in capitals are for the user to fill in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SuggestedCommand {
    /// It reads no records.
    WithoutInput(String),
    /// It reads the same records as the report.
    OnInput(String),
    /// It reads the topic NEW in the same cluster.
    OnNewTopic(String),
    /// It runs the topic copier from the topic to NEW, with these options.
    TopicCopier(String),
    /// It runs one of Kafka's scripts. The words BROKER and TOPIC stand for those of the input.
    KafkaTool(String),
    /// It writes the topic's tombstones to a file.
    SaveDeletes,
}

impl Instruction {
    pub(crate) fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), setting_lines: Vec::new(), command: None }
    }

    pub(crate) fn with_command(self, command: SuggestedCommand) -> Self {
        Self { command: Some(command), ..self }
    }
}

impl SuggestedCommand {
    /// Returns the whole command line. `input` has the arguments with which the report's records were read.
    pub(crate) fn to_command_line(&self, input: &str) -> String {
        let words = shlex::split(input).unwrap_or_default();
        let options = || words.iter().map(String::as_str).zip(words.iter().skip(1));
        let value = |flag, placeholder: &str| {
            options()
                .find(|it| it.0 == flag)
                .map_or(placeholder.into(), |(_, value)| shell_quote(value))
        };
        let repeated = |flags: &[&str]| -> String {
            let given = options().filter(|(flag, _)| flags.contains(flag));
            given.map(|(flag, value)| format!(" {}", shell_quote_option(flag, value))).collect()
        };
        let (broker, topic) = (value("-b", "BROKER"), value("-t", "TOPIC"));
        match self {
            Self::WithoutInput(command) => format!("copartition {command}"),
            Self::OnInput(command) if input.is_empty() => {
                format!("copartition {command} -b BROKER -t TOPIC")
            }
            Self::OnInput(command) => format!("copartition {command} {input}"),
            Self::OnNewTopic(command) => {
                match repeated(&["-b", "-F", "--token-command", "-X"]).as_str() {
                    "" => format!("copartition {command} -b BROKER -t NEW"),
                    cluster => format!("copartition {command}{cluster} -t NEW"),
                }
            }
            Self::TopicCopier(options) => format!(
                "python -m copartition.copy {broker} {topic} NEW {options}{}",
                repeated(&["-F", "--token-command", "-X"])
            ),
            Self::KafkaTool(command) => {
                let words = command.split(' ').map(|word| match word {
                    "BROKER" => &broker,
                    "TOPIC" => &topic,
                    _ => word,
                });
                words.collect::<Vec<_>>().join(" ")
            }
            Self::SaveDeletes => format!(
                "kcat -C -J -e -b {broker} -t {topic}{} | grep -a '\"payload\":null' > deletes.ndjson",
                repeated(&["-F", "-X"])
            ),
        }
    }
}
