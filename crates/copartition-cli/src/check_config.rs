//! `copartition check-config`: what a client's configuration does.

use std::ffi::OsString;
use std::path::Path;

use clap::Args;
use copartition_analysis::report::shell_quote;
use copartition_analysis::{AnalysisResult, CheckConfigOptions, ErrorKind, FileSetting, defaults};
use copartition_input::read_settings;

use crate::args::BasicReportArgs;
use crate::error::{CliError, CliResult};
use crate::output::Output;
use crate::stderr::print_note;

/// Show what a client's configuration does, and which settings have no effect.
///
/// Settings are given in the client's own words, as `settings` prints them. Values are never shown.
/// The exit status is 3 when it cannot tell where keys go: the producers in a file differ, your own code
/// decides, or a setting is not understood. Otherwise it is 1 when a setting is ignored, refused or deprecated.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct CheckConfigArgs {
    /// The client, perhaps with a version, such as java@3.9.1; see `copartition clients`
    pub(crate) client: String,
    /// Its settings, such as partitioner=murmur2_random; if two contradict, the last one is used
    #[arg(value_name = "SETTING")]
    pub(crate) settings: Vec<String>,
    /// A file with settings, read before them: properties, JSON, YAML, TOML, INI or .env
    #[arg(short = 'F', long = "command-config", value_name = "FILE")]
    pub(crate) properties: Option<OsString>,
    /// The client or partitioner to compare with: any name that -P takes elsewhere
    #[arg(long, value_name = "NAME", default_value = defaults::PARTITIONER)]
    pub(crate) like: String,
    #[command(flatten)]
    pub(crate) report: BasicReportArgs,
}

pub(crate) fn run(args: &CheckConfigArgs, out: &mut Output) -> CliResult {
    let options = CheckConfigOptions {
        settings: args.settings.clone(),
        target_partitioner: Some(args.like.clone()),
    };
    let checked = options.run_with_file(&args.client, &file(args)?)?;
    for text in checked.version_note.iter().chain(&checked.like_version_note) {
        print_note(text);
    }
    // A known setting may have no value, such as a block of Beats.
    let is_name = |text: &&String| !text.contains(['=', ':', ' ']);
    let unknown = |text: &&String| is_name(text) && checked.not_known.contains(*text);
    match (1..).zip(&args.settings).find(|(_, text)| unknown(text)) {
        Some((number, text)) => Err(no_setting(number, text)),
        None => out.print_basic_result(&args.report, &checked),
    }
}

/// The error for a word that is not a setting. It is shown only if it names a file, since it may be a
/// password behind a space.
fn no_setting(number: usize, word: &str) -> CliError {
    let got = match Path::new(word).is_file() {
        true => format!(
            "{word}, which is a file: use -F for a configuration file; copy the settings of a program"
        ),
        false => "one word; for a file use -F".into(),
    };
    CliError::Message(format!(
        "setting {number} must be NAME=VALUE, such as partitioner=murmur2_random, got {got}"
    ))
}

/// The settings of the file, if there is one.
fn file(args: &CheckConfigArgs) -> CliResult<Vec<FileSetting>> {
    let Some(file) = &args.properties else { return Ok(Vec::new()) };
    let settings = read_settings(file).map_err(|why| match why.kind() {
        ErrorKind::NotProperties => why.with_hint(&as_arguments(&args.client)),
        _ => why,
    })?;
    if settings.is_empty() {
        print_note(&format!("{}: the file has no settings", file.to_string_lossy()));
    }
    Ok(settings)
}

/// The way out for a file in a format that is not read.
fn as_arguments(client: &str) -> String {
    let example = example(client).map(|it| format!(", such as `copartition check-config {it}`"));
    format!(
        "; -F reads properties, JSON, YAML, TOML, INI and .env, but no programs and no other formats, \
         such as Logstash's. Give the producer's settings as NAME=VALUE instead{}, or none if it has no \
         setting for partitions",
        example.unwrap_or_default()
    )
}

/// Returns a client with one of its settings, in a spelling that is known to choose that partitioner.
fn example(client: &str) -> Option<String> {
    let mut rows =
        copartition::client_rows(client).ok()?.filter(|row| row.is_current() && !row.default);
    rows.find_map(|row| {
        let works = |setting: &String| {
            let options =
                CheckConfigOptions { settings: vec![setting.clone()], target_partitioner: None };
            let checked = options.run_with_file(row.name, &[]);
            checked.is_ok_and(|it| {
                it.partitioner == Some(row.partitioner) && it.status().exit_code() == 0
            })
        };
        let setting =
            [format!("partitioner={}", row.setting), row.written.into()].into_iter().find(works)?;
        Some(format!("{} {}", row.name, shell_quote(&setting)))
    })
}

const EXAMPLES: &str = r"Examples:
  $ copartition check-config confluent-kafka partitioner=consistent sticky.partitioning.linger.ms=50 acks=all
  confluent-kafka: keys go to other partitions than with java; sticky.partitioning.linger.ms is
  ignored

  used     partitioner
  ignored  sticky.partitioning.linger.ms: no effect with consistent, murmur2 and fnv1a: records
           without a key all go to one partition

  To match java, use:

    'partitioner': 'murmur2_random'

  next  old records do not move: what that means for a topic
        copartition plan -n PARTITIONS -P librdkafka:consistent --to-partitioner java
        to prove what really runs, send these keys with the service, then run copartition identify
        copartition probe-keys -n PARTITIONS";
