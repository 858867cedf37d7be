//! Decides whether the doubtful lines of a log matter to a command's result, which includes the
//! partitioner that it names. A line is *doubtful* if its key may include a message.

use copartition::Rule;

use crate::advice::Diagnosis;
use crate::error::Error;
use crate::health::CheckCommand;
use crate::inference::infer;
use crate::key::HashedForm;
use crate::observed::ObservedTopic;
use crate::records::DoubtfulLines;
use crate::status::Status;

/// Fails if a report would name a rule that hashes a part of the key, and only doubtful lines show
/// such a rule. `other_lines` has the records that are not doubtful.
///
/// `java+before=:` explains both `user-7` and `user-7: timeout`, so a message can suggest it. It is
/// accepted if a key such as `user-7:admin` suggests it too.
pub(super) fn check_named_rules(
    named_rules: impl IntoIterator<Item = &'static Rule>,
    doubtful_lines: &DoubtfulLines,
    other_lines: &ObservedTopic,
) -> Result<(), Error> {
    if let Some(error) = doubtful_lines.to_error()
        && named_rules.into_iter().any(|rule| rule.key_part().is_some())
        && infer(other_lines).suggested_key_part_rules().next().is_none()
    {
        return Err(error);
    }
    Ok(())
}

/// Runs [`check_named_rules`] for a report that names the rules of a topic's producers.
pub(super) fn check_inferred_rules(observed: &ObservedTopic) -> Result<(), Error> {
    if observed.doubtful_lines().is_empty() {
        return Ok(());
    }
    let inference = infer(observed);
    let other_lines = observed.without_doubtful();
    check_named_rules(inference.suggested_key_part_rules(), observed.doubtful_lines(), &other_lines)
}

/// Checks the verdict of a command that is not given a partitioner. Fails with an error that names
/// the first doubtful line, unless the topic has a fault without those lines, or one partitioner
/// explains every line.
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

    // The rules are the answer of `identify`, so even a pass must not owe them to doubtful lines.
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
