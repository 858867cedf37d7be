//! Removes secrets from command-line arguments before the CLI repeats them.
//!
//! Arguments are repeated in three places: an HTML page shows the command line, reports suggest
//! further commands, and errors quote invalid arguments. Passwords in properties, URLs and token
//! commands are removed there, and keys are removed under `--redact`. A password that is an
//! argument of its own is recognized only by its position after a property.

use std::ffi::{OsStr, OsString};
use std::path::Path;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgMatches, Command};
use copartition::{KeyPart, Partitioner};
use copartition_analysis::may_be_base64_fragment;
use copartition_analysis::report::{shell_quote, shell_quote_option};
use copartition_input::{TokenCommand, split_credentials};

use crate::detached_value;
use crate::error::{CliError, CliResult};
use crate::html_page::is_input_file_arg;

const TOKEN_COMMAND_FLAG: &str = "--token-command";

/// The client properties whose values are never secret. This is an allowlist, because a password
/// may also follow a misspelled name.
const PUBLIC_PROPERTIES: [&str; 16] = [
    "api.version.request",
    "bootstrap.servers",
    "broker.address.family",
    "broker.version.fallback",
    "check.crcs",
    "client.dns.lookup",
    "client.id",
    "client.rack",
    "debug",
    "enable.ssl.certificate.verification",
    "isolation.level",
    "sasl.mechanism",
    "sasl.mechanisms",
    "sasl.oauthbearer.method",
    "security.protocol",
    "ssl.endpoint.identification.algorithm",
];

/// The name endings of further properties that are never secret: times, sizes, counts and paths.
const PUBLIC_SUFFIXES: [&str; 5] = [".ms", ".bytes", ".kbytes", ".retries", ".location"];

/// The positional arguments that may be secret. No flag precedes them, so only the parsed command
/// knows which arguments they are.
#[derive(Default)]
pub(crate) struct SensitiveOperands<'a> {
    /// The record keys, which are hidden under `--redact`.
    pub(crate) keys: Vec<&'a OsStr>,
    /// The client settings of `check-config`, whose values are always hidden.
    pub(crate) settings: &'a [String],
}

/// Formats the command line, quoted for a shell and without secrets. `arguments` does not include
/// the program's name, and `redact_keys` is the value of `--redact`.
pub(crate) fn redact_command_line(
    arguments: &[OsString],
    operands: &SensitiveOperands<'_>,
    redact_keys: bool,
) -> String {
    let mut words = vec!["copartition".to_string()];
    let mut is_secret_value = false;
    for raw_argument in arguments {
        let argument = raw_argument.to_string_lossy();
        let previous_word = words.last().map_or("", String::as_str);
        let word = if redact_keys && operands.keys.contains(&raw_argument.as_os_str()) {
            "KEY".into()
        } else if operands.settings.iter().any(|setting| *setting == argument) {
            hide_value(&argument)
        } else if is_secret_value && previous_word == "-X" {
            redact_property(&argument)
        } else if previous_word == TOKEN_COMMAND_FLAG {
            shell_quote(&TokenCommand::redact(&argument))
        } else if is_secret_value {
            hide_value(&argument)
        } else {
            redact_single_argument(&argument, redact_keys)
        };
        words.push(word);

        // The null token occurs among the keys, so `--redact` hides it too. A flag's value is never
        // a flag itself, even in `-X -X`.
        let is_secret_flag = argument == "-X" || (redact_keys && argument == "--null-token");
        is_secret_value = is_secret_flag && !is_secret_value;
    }
    words.join(" ")
}

/// Redacts and quotes an argument that is not the value of a sensitive flag. It may still contain a
/// secret, as `-Xsasl.password=a` or a URL with credentials does.
fn redact_single_argument(argument: &str, redact_keys: bool) -> String {
    if argument == "-X" {
        return argument.into();
    }
    if let Some(property) = argument.strip_prefix("-X") {
        return format!("-X{}", redact_property(property));
    }
    match argument.split_once('=') {
        Some(("--null-token", _)) if redact_keys => "--null-token=...".into(),
        Some((TOKEN_COMMAND_FLAG, command)) => {
            shell_quote_option(TOKEN_COMMAND_FLAG, &TokenCommand::redact(command))
        }
        _ => {
            let (without_credentials, _) = split_credentials(argument);
            shell_quote(&without_credentials)
        }
    }
}

/// Returns the `NAME=VALUE` of `-X`, with the value hidden unless it is known to be public.
pub(crate) fn redact_property(property: &str) -> String {
    // The leading `=` comes from the spelling `-X=NAME=VALUE`.
    match property.trim_start_matches('=').split_once('=') {
        Some((name, value)) if is_public(name, value) => format!("{name}={value}"),
        _ => hide_value(property),
    }
}

/// Returns whether a property's value may be shown.
///
/// `isolation.level=read_uncommitted` may be shown. `client.id=a,sasl.password=b` may not, despite
/// its public name: characters such as `=` and `@` can belong to a second property or to
/// credentials.
fn is_public(name: &str, value: &str) -> bool {
    let has_public_name = PUBLIC_PROPERTIES.contains(&name)
        || PUBLIC_SUFFIXES.iter().any(|suffix| name.ends_with(suffix));
    let is_harmless = |c: char| c.is_ascii_alphanumeric() || "._-/:,".contains(c);
    has_public_name && name.chars().all(is_harmless) && value.chars().all(is_harmless)
}

/// Turns `NAME=VALUE` into `NAME=...`.
///
/// Returns only `...` if there is no `=`, or if the name could be a secret itself. For example,
/// `bWFkZXVwcHc=` looks like a name with an empty value, but is base64.
fn hide_value(property: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    match property.trim_start_matches('=').split_once('=') {
        Some((name, value))
            if name.chars().all(is_plain) && !may_be_base64_fragment(name, value) =>
        {
            format!("{name}=...")
        }
        _ => "...".into(),
    }
}

/// Removes passwords from a usage error. clap quotes an argument that it does not expect, and that
/// may be a URL with credentials or a property whose `-X` was forgotten, or the rest of a
/// property that a space has split.
pub(crate) fn redact_clap_error(mut error: clap::Error, argv: &[OsString]) -> clap::Error {
    if error.kind() == ErrorKind::UnknownArgument
        && let Some(ContextValue::String(argument)) = error.get(ContextKind::InvalidArg)
        && detached_value::may_continue_secret(argument, argv)
    {
        error.insert(ContextKind::InvalidArg, ContextValue::String("...".into()));
        error.remove(ContextKind::SuggestedArg);
        // The usual tips repeat the argument, so they are replaced.
        let tips = ["the argument is hidden, because it may be a password", detached_value::HINT];
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips.map(Into::into).into()));
        return error;
    }

    let context_kind = match error.kind() {
        ErrorKind::UnknownArgument => ContextKind::InvalidArg,
        ErrorKind::InvalidSubcommand => ContextKind::InvalidSubcommand,
        _ => ContextKind::InvalidValue,
    };
    if let Some(ContextValue::String(argument)) = error.get(context_kind) {
        let (argument, _credentials) = split_credentials(argument);
        let redacted = if argument.contains('=') { hide_value(&argument) } else { argument };
        error.insert(context_kind, ContextValue::String(redacted));
    }
    error
}

/// Fails if a property such as `sasl.password=a` was passed where a client, a partitioner or a file
/// belongs. The usual error for an unknown name or a missing file would quote the password.
///
/// `make_parser` builds the clap parser, and is only called if an argument contains `=`.
pub(crate) fn reject_misplaced_property(
    argv: &[OsString],
    matches: &ArgMatches,
    make_parser: fn() -> Command,
) -> CliResult<()> {
    if !argv.iter().any(|argument| argument.as_encoded_bytes().contains(&b'=')) {
        return Ok(());
    }
    let Some((command_name, matches)) = matches.subcommand() else { return Ok(()) };

    let parser = make_parser();
    for arg in parser.find_subcommand(command_name).into_iter().flat_map(Command::get_arguments) {
        let Ok(Some(values)) = matches.try_get_raw(arg.get_id().as_str()) else { continue };
        for value in values {
            if let Some(requirement) = requirement_broken_by_property(arg, value) {
                let subject =
                    arg.get_long().map_or("the argument".into(), |flag| format!("--{flag}"));
                let setting = hide_value(&value.to_string_lossy());
                return Err(CliError::Message(format!(
                    "{subject} must be {requirement}, got the setting {setting}; see `copartition \
                     {command_name} --help`"
                )));
            }
        }
    }
    Ok(())
}

/// If `value` looks like a misplaced property, returns what `arg` expects instead.
///
/// As a file, `sasl.password=a` is misplaced unless such a file exists. `day=1` and `a.b/day=1` are
/// not, because data directories have such names. For `-F`, a name without a dot counts too.
fn requirement_broken_by_property(arg: &Arg, value: &OsStr) -> Option<&'static str> {
    let text = value.to_string_lossy();
    let (name, _) = text.split_once('=')?;

    let expects_partitioner = ["client", "like"].contains(&arg.get_id().as_str())
        || arg.get_long().is_some_and(|flag| flag.ends_with("partitioner"));
    if expects_partitioner {
        if is_key_part_syntax(name) {
            return None;
        }
        return Some("the name of a client or a partitioner");
    }

    let is_property_name =
        !name.contains(['/', '\\']) && (name.contains('.') || arg.get_short() == Some('F'));
    if is_input_file_arg(arg) && is_property_name && !Path::new(value).exists() {
        return Some("a file");
    }
    None
}

/// Returns whether the text before an `=` is meant as a partitioner that hashes a part of the key,
/// as in `java+before=:`.
///
/// One of the two names around the `+` must be known, so the other may be misspelled. A `+` is not
/// enough, because a password in base64, such as `ab+cd=`, can contain both signs.
fn is_key_part_syntax(text: &str) -> bool {
    text.rsplit_once('+').is_some_and(|(client, cut)| {
        Partitioner::find(client).is_some() || KeyPart::all().any(|part| part.cut().name() == cut)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn format_redacted(arguments: &[&str], redact_keys: bool) -> String {
        let arguments: Vec<_> = arguments.iter().map(OsString::from).collect();
        redact_command_line(&arguments, &SensitiveOperands::default(), redact_keys)
    }

    #[test]
    fn command_line_is_shell_quoted_and_has_no_secret_values() {
        for (arguments, expected) in [
            (
                &["split-keys", "my file's", "-n", "6"][..],
                r#"copartition split-keys "my file's" -n 6"#,
            ),
            (
                &["split-keys", "-X", "sasl.password=a=b", "-t", "x"],
                "copartition split-keys -X sasl.password=... -t x",
            ),
            (&["split-keys", "-Xsasl.password=a"], "copartition split-keys -Xsasl.password=..."),
            (&["split-keys", "-X=sasl.password=a"], "copartition split-keys -Xsasl.password=..."),
            (
                &["scan", "--schema-registry", "https://a:b@c/d"],
                "copartition scan --schema-registry https://c/d",
            ),
            (
                &["scan", "-X", "isolation.level=read_uncommitted", "-Xsocket.timeout.ms=9"],
                "copartition scan -X isolation.level=read_uncommitted -Xsocket.timeout.ms=9",
            ),
            (&["scan", "-X", "client.id=a,sasl.password=b"], "copartition scan -X client.id=..."),
            (&["scan", "-X", "sasl.pasword=b"], "copartition scan -X sasl.pasword=..."),
            (&["scan", "--token-command", "echo a"], "copartition scan --token-command 'echo ...'"),
            (&["scan", "--token-command=echo a"], "copartition scan --token-command 'echo ...'"),
            (&["split-keys", "-X", "password"], "copartition split-keys -X ..."),
            (&["split-keys", "-X", "-X", "-t"], "copartition split-keys -X ... -t"),
            (
                &["split-keys", "--null-token", "none", "a$b"],
                "copartition split-keys --null-token none 'a$b'",
            ),
        ] {
            assert_eq!(format_redacted(arguments, false), expected);
        }
    }

    #[test]
    fn redact_flag_hides_the_null_token() {
        for arguments in [
            &["split-keys", "--null-token", "user-1", "a.csv"][..],
            &["split-keys", "--null-token=user-1", "a.csv"],
        ] {
            let line = format_redacted(arguments, true);
            assert!(!line.contains("user-1") && line.ends_with("a.csv"), "{line}");
        }
    }
}
