//! `copartition explain`: shows the partition that each known client chooses for one key.

use clap::Args;
use copartition_analysis::{ExplainOptions, key_hex};

use crate::args::{FormatArg, KeyArgs, KeyDisplayArgs, PartitionCountArg, ReportArgs};
use crate::error::{CliError, CliResult};
use crate::html_page::HtmlArg;
use crate::output::Output;
use crate::schemas::RegistryPropertyArgs;

/// Show which partition each client chooses for a key.
///
/// Clients that agree on this key can still disagree on other keys, and the output says when they
/// do. With --all, a star marks the default partitioner of a current client.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ExplainArgs {
    #[command(flatten)]
    pub(crate) key: KeyArgs,
    /// Show every client setting and version, including retired ones, and how each handles empty
    /// and null keys
    #[arg(long)]
    pub(crate) all: bool,
    #[command(flatten)]
    pub(crate) count: PartitionCountArg,
    #[command(flatten)]
    pub(crate) format: FormatArg,
    #[command(flatten)]
    pub(crate) html: HtmlArg,
    #[command(flatten)]
    pub(crate) display: KeyDisplayArgs,
    #[command(flatten)]
    registry_properties: RegistryPropertyArgs,
}

pub(crate) fn run(args: &ExplainArgs, output: &mut Output) -> CliResult {
    if args.key.is_stdin() {
        return Err(CliError::Message(
            "explain cannot read keys from stdin: pass one key instead of -".into(),
        ));
    }

    // A key with a schema is encoded with the newest version. `arguments` names the same key bytes
    // for the command that the report suggests.
    let versions = args.key.encode_with_schema(&args.display.schemas, None)?;
    let count_flag = args.count.to_cli_argument();
    let (key, arguments) = match versions.and_then(|mut versions| versions.pop()) {
        Some(newest) => {
            let hex = if args.display.redact { "KEY".into() } else { key_hex(&newest.key) };
            (Some(newest.key), format!("{hex} --key-format hex {count_flag}"))
        }
        None => (args.key.to_bytes()?, args.key.to_cli_arguments(args.display.redact, &count_flag)),
    };

    let options = ExplainOptions {
        all: args.all,
        key_format: args.key.format.key_format,
        key_display: args.display.to_key_display(),
    };
    let result = options.run(key.as_deref(), args.count.parse()?);

    let mut report = ReportArgs::without_list(&args.format, &args.html, &args.display);
    report.details = args.all;
    output.print_named_result(&report, report.html.open()?, &result, "", &arguments)
}

const EXAMPLES: &str = r"Examples:
  $ copartition explain user-3 -n 6
  user-3: clients disagree, and put it on 4 of the 6 partitions

  partition  clients (default settings)                         rule
          5  java, kafka-python, aiokafka, kafkajs and 23 more  murmur2
          0  librdkafka, confluent-kafka, kcat and 23 more      crc32
          2  sarama, telegraf, cockroachdb, goka and 2 more     fnv1a-abs
          -  kafka-go
    each partition in turn

  also partition 0  flink-cdc, rsyslog (differs from librdkafka for 83% of all
                    keys), beats (83%)
  also partition 5  materialize (differs from java for 83% of all keys),
                    platformatic, pandaproxy (50%), kaffe (83%), sequin (83%)
  partition 1       kafka-rust
  unassigned        mirrormaker, brod, emqx
  other hash input  spring-cloud-stream@5.1 (partition 5 if this is the
                    partition key), maxwell (partition 1 if this is the
                    database's name), spring-cloud-stream@5.0 (partition 1 if
                    this is the partition key), event-hubs (partition 1 if this
                    is the partition key), canal (hashes the database's name and
                    chosen columns), ticdc (hashes the database and table names)

  next  see every setting and version, and how empty and null keys are handled
        copartition explain --all user-3 -n 6";
