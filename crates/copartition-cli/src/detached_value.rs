//! Finds arguments that a stray space may have detached from a secret, as in
//! `-X sasl.password= SECRET`, so that no error repeats them.
//!
//! Such a command line is not rejected, because an empty property before a file, a key or a topic
//! is valid.

use std::ffi::OsString;
use std::path::Path;

/// How to correct a detached value.
pub(crate) const HINT: &str =
    "write NAME=VALUE without spaces around =, and quote a value with spaces";

/// Returns whether an argument that clap did not expect may be the rest of a property or of a token
/// command. That is so for `b` in `-X sasl.password=a b`, but not in `-X sasl.password=a -n 3 b`.
pub(crate) fn may_continue_secret(unexpected: &str, argv: &[OsString]) -> bool {
    let mut is_in_secret = false;
    let mut is_value_expected = false;
    for argument in argv.iter().skip(1).map(|argument| argument.to_string_lossy()) {
        if argument.starts_with('-') && !is_value_expected {
            is_in_secret = false;
        }
        // clap reports only the start of what looks like a flag, such as `-a` for `-abc`.
        if is_in_secret && argument.starts_with(unexpected) {
            return true;
        }

        let pair = argument.split_once('=');
        is_in_secret |= argument.starts_with("-X")
            || argument.starts_with("--token-command")
            || pair.is_some_and(|(name, _)| name.contains('.'));
        is_value_expected = pair.is_some_and(|(_, value)| value.is_empty());
    }
    false
}

/// Returns the message that replaces a command's error if a detached value may have been parsed as
/// a file, a key or a topic, which errors quote.
///
/// That is so if a `-X` without a value precedes an argument that is neither a flag nor an existing
/// file.
pub(crate) fn replacement_error(argv: &[OsString]) -> Option<String> {
    let is_detached = |window: &[OsString]| {
        let [flag, property, next] = window else { return false };
        let property = property.to_string_lossy();
        let is_property = flag == "-X" || (property.starts_with("-X") && property != "-X");
        let pair = property.trim_start_matches("-X=").split_once('=');
        is_property
            && pair.is_none_or(|(_, value)| value.is_empty())
            && !next.as_encoded_bytes().starts_with(b"-")
            && !Path::new(next).exists()
    };
    argv.windows(3).any(is_detached).then(|| {
        format!(
            "a -X property has no value: {HINT}. The command's error is hidden, because the next \
             argument may be a password. If the value should be empty, put that -X last"
        )
    })
}
