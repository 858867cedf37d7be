//! `copartition explain`: what every client does with a key.

use clap::Args;
use copartition_analysis::{ExplainOptions, key_hex};

use crate::args::{Count, Format, Key, Printed, Shown};
use crate::failure::{Failure, Outcome};
use crate::output::Out;
use crate::page::Html;
use crate::schemas::Login;

/// Show the partition that each client gives a key.
///
/// Clients that agree on this key may still differ for other keys: the table says so. With --all, a
/// star marks the default of a current client.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Explain {
    #[command(flatten)]
    pub(crate) key: Key,
    /// Show every setting and version, including retired ones, and what they do with empty and null
    /// keys
    #[arg(long)]
    pub(crate) all: bool,
    #[command(flatten)]
    pub(crate) count: Count,
    #[command(flatten)]
    pub(crate) format: Format,
    #[command(flatten)]
    pub(crate) html: Html,
    #[command(flatten)]
    pub(crate) shown: Shown,
    #[command(flatten)]
    login: Login,
}

pub(crate) fn run(args: &Explain, out: &mut Out) -> Outcome {
    if args.key.is_stdin() {
        return Err(Failure::Error("explain takes one key, got - for stdin".into()));
    }
    let newest = args.key.versions(&args.shown, None)?.and_then(|mut versions| versions.pop());
    let (key, again) = match newest {
        Some(newest) => {
            let hex = if args.shown.redact { "KEY".into() } else { key_hex(&newest.key) };
            (Some(newest.key), format!("{hex} --key-format hex {}", args.count.argument()))
        }
        None => (args.key.bytes()?, args.key.arguments(args.shown.redact, &args.count.argument())),
    };
    let options = ExplainOptions { all: args.all, key_display: args.shown.get() };
    let explained = options.run(key.as_deref(), args.count.get()?);
    let printed =
        Printed { details: args.all, ..Printed::of_key(&args.format, &args.html, &args.shown) };
    out.answer_about(&printed, printed.html.open()?, &explained, "", &again)
}

const EXAMPLES: &str = r"Examples:
  $ copartition explain user-3 -n 6
  user-3: on 4 different partitions of 6, depending on the client

  partition  clients, by default                                rule
          5  java, kafka-python, aiokafka, kafkajs and 22 more  murmur2
          0  librdkafka, confluent-kafka, kcat and 21 more      crc32
          2  sarama, telegraf, cockroachdb, goka and 2 more     fnv1a-abs
          -  kafka-go                                           none: round robin

  on 0 too    flink-cdc (differs from librdkafka for 83% of all keys), beats (83%)
  on 5 too    materialize (differs from java for 83% of all keys), platformatic (50%), kaffe (83%)
  on 1        kafka-rust
  unassigned  mirrormaker, brod
  not by key  maxwell (on 1 if this is the database's name), spring-cloud-stream (on 1 if this is the
              partition key), event-hubs (on 1 if this is the partition key), canal (hashes the
              database's name and chosen columns), ticdc (hashes the names of database and table)

  next  every setting and version, and what empty and null keys do
        copartition explain --all user-3 -n 6";
