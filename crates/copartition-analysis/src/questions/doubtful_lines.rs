//! Decides whether the doubtful lines of a log matter to a command that is not given a partitioner.
//! A line is *doubtful* if its key may include a message.

use crate::advice::Diagnosis;
use crate::error::Error;
use crate::health::CheckCommand;
use crate::key::HashedForm;
use crate::observed::ObservedTopic;
use crate::status::Status;

/// Fails with an error that names the first doubtful line, unless the topic has a fault without
/// those lines, or one partitioner explains every line.
pub(super) fn check_doubtful_lines(
    observed: &ObservedTopic,
    command: CheckCommand,
) -> Result<(), Error> {
    let Some(error) = observed.doubtful_lines().to_error() else { return Ok(()) };

    // `compare` never fails for one topic by itself, so the faults of `identify` count for it.
    let judge = if command == CheckCommand::Compare { CheckCommand::Identify } else { command };
    let other_lines = Diagnosis::new(&observed.without_doubtful());
    if other_lines.health.status(judge) == Status::Failed {
        return Ok(());
    }

    // `java+before=:` explains `user-7: timeout` too, but `identify` must not name it for that.
    let all_lines = Diagnosis::new(observed);
    let changes_answer =
        command == CheckCommand::Identify && list_rules(&all_lines) != list_rules(&other_lines);
    if all_lines.health.status(CheckCommand::Identify) == Status::Passed && !changes_answer {
        return Ok(());
    }
    Err(error)
}

/// Returns the rule of each of a topic's producers, and the form of the keys that it hashes.
fn list_rules(diagnosis: &Diagnosis) -> Vec<(Option<&'static str>, HashedForm)> {
    let components = diagnosis.inference.components.iter();
    components.map(|part| (part.rule().map(|rule| rule.name()), part.hashed_form)).collect()
}
