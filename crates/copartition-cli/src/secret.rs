//! Keeps passwords, and keys under `--redact`, out of the arguments that are repeated.

use std::ffi::{OsStr, OsString};
use std::path::Path;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{ArgMatches, Command};
use copartition::{KeyPart, Partitioner};
use copartition_analysis::may_be_base64_fragment;
use copartition_analysis::report::{shell_quote, shell_quote_option};
use copartition_input::{TokenCommand, split_credentials};

use crate::error::{CliError, CliResult};
use crate::html_page::is_input_file_arg;

const TOKEN_COMMAND: &str = "--token-command";

/// The arguments of a command that may be secret, although no flag in front of them says so.
#[derive(Default)]
pub(crate) struct Operands<'a> {
    pub(crate) keys: Vec<&'a OsStr>,
    pub(crate) settings: &'a [String],
}

/// Returns the command, quoted for a shell, without its secrets. `given` has only the arguments.
pub(crate) fn redact_command_line(
    given: &[OsString],
    operands: &Operands<'_>,
    redact: bool,
) -> String {
    let mut words = vec!["copartition".to_string()];
    let mut hides_next = false;
    for given in given {
        let word = given.to_string_lossy();
        let shown = match word.strip_prefix("-X") {
            _ if redact && operands.keys.contains(&given.as_os_str()) => "KEY".into(),
            _ if operands.settings.iter().any(|it| *it == word) => hidden(&word),
            _ if hides_next && words.last().is_some_and(|flag| flag == "-X") => {
                redact_property(&word)
            }
            _ if words.last().is_some_and(|flag| flag == TOKEN_COMMAND) => {
                shell_quote(&TokenCommand::redact(&word))
            }
            _ if hides_next => hidden(&word),
            Some("") => "-X".into(),
            Some(property) => format!("-X{}", redact_property(property)),
            // A null token is a part of the keys: do not show it.
            None if redact && word.starts_with("--null-token=") => "--null-token=...".into(),
            None => match word.split_once('=') {
                Some((TOKEN_COMMAND, text)) => {
                    shell_quote_option(TOKEN_COMMAND, &TokenCommand::redact(text))
                }
                _ => shell_quote(&split_credentials(&word).0),
            },
        };
        hides_next = !hides_next && (word == "-X" || redact && word == "--null-token");
        words.push(shown);
    }
    words.join(" ")
}

/// The properties whose values are never secret. Any other one may be, also by a misspelled name.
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
/// The same by the end of the name: times, sizes, counts and paths.
const PUBLIC_ENDINGS: [&str; 5] = [".ms", ".bytes", ".kbytes", ".retries", ".location"];

/// Whether a value may be shown. One with other characters may have a second property or a login in it.
fn is_public(name: &str, value: &str) -> bool {
    (PUBLIC_PROPERTIES.contains(&name) || PUBLIC_ENDINGS.iter().any(|end| name.ends_with(end)))
        && name
            .chars()
            .chain(value.chars())
            .all(|c| c.is_ascii_alphanumeric() || "._-/:,".contains(c))
}

/// The argument of `-X`, without its value if that may be secret.
pub(crate) fn redact_property(property: &str) -> String {
    match property.trim_start_matches('=').split_once('=') {
        Some((name, value)) if is_public(name, value) => format!("{name}={value}"),
        _ => hidden(property),
    }
}

/// The name of a property without its value.
fn hidden(property: &str) -> String {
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

/// clap repeats a word that it does not expect, and that may be a property whose `-X` was forgotten.
pub(crate) fn redact_clap_error(mut why: clap::Error) -> clap::Error {
    let kind = match why.kind() {
        ErrorKind::UnknownArgument => ContextKind::InvalidArg,
        ErrorKind::InvalidSubcommand => ContextKind::InvalidSubcommand,
        _ => ContextKind::InvalidValue,
    };
    if let Some(ContextValue::String(word)) = why.get(kind) {
        let word = split_credentials(word).0;
        why.insert(
            kind,
            ContextValue::String(if word.contains('=') { hidden(&word) } else { word }),
        );
    }
    why
}

/// Refuses a property in the place of a client, a partitioner or a file, whose error would repeat it.
pub(crate) fn reject_misplaced_property(
    given: &[OsString],
    matches: &ArgMatches,
    parser: fn() -> Command,
) -> CliResult<()> {
    let has_pair = given.iter().any(|word| word.as_encoded_bytes().contains(&b'='));
    let Some((name, matches)) = matches.subcommand().filter(|_| has_pair) else { return Ok(()) };
    let parser = parser();
    for arg in parser.find_subcommand(name).into_iter().flat_map(Command::get_arguments) {
        let id = arg.get_id().as_str();
        let is_name = ["client", "like"].contains(&id)
            || arg.get_long().is_some_and(|flag| flag.ends_with("partitioner"));
        let is_input = is_input_file_arg(arg);
        for value in matches.try_get_raw(id).ok().flatten().into_iter().flatten() {
            let word = value.to_string_lossy();
            let Some((property, _)) = word.split_once('=') else { continue };
            // Folders of records have names such as `day=1`.
            let is_property = !property.contains(['/', '\\'])
                && (property.contains('.') || arg.get_short() == Some('F'));
            let wanted = match is_name {
                true if names_key_part(property) => continue,
                true => "the name of a client or a partitioner",
                false if is_input && is_property && !Path::new(value).exists() => "a file",
                false => continue,
            };
            let (flag, got) = (arg.get_long(), hidden(&word));
            let place = flag.map_or("the argument".into(), |flag| format!("--{flag}"));
            return Err(CliError::Message(format!(
                "{place} must be {wanted}, got the setting {got}; see `copartition {name} --help`"
            )));
        }
    }
    Ok(())
}

/// Whether the text before an equals sign is meant as in `java+before=:`, perhaps with one half misspelled.
/// The plus sign alone does not show that, because a password in base64 can have both signs.
fn names_key_part(text: &str) -> bool {
    text.rsplit_once('+').is_some_and(|(client, cut)| {
        Partitioner::find(client).is_some() || KeyPart::all().any(|part| part.cut().name() == cut)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(given: &[&str], redact: bool) -> String {
        redact_command_line(
            &given.iter().map(OsString::from).collect::<Vec<_>>(),
            &Operands::default(),
            redact,
        )
    }

    #[test]
    fn a_shown_command_can_be_pasted_and_has_no_value_that_may_be_secret() {
        for (given, expected) in [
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
            assert_eq!(shown(given, false), expected);
        }
    }

    #[test]
    fn a_redacted_command_has_no_null_token() {
        for given in [
            &["split-keys", "--null-token", "user-1", "a.csv"][..],
            &["split-keys", "--null-token=user-1", "a.csv"],
        ] {
            let shown = shown(given, true);
            assert!(!shown.contains("user-1") && shown.ends_with("a.csv"), "{shown}");
        }
    }
}
