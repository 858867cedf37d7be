//! `copartition where`: the partition of a key.

use std::ffi::OsString;
use std::process::ExitCode;

use clap::Args;
use copartition::Placement;
use copartition::key::KeyFormat;
use copartition_analysis::records::Batch;
use copartition_analysis::{
    PartitionCountPeriod, WhereOptions, defaults, delivery_note, is_raw_bytes_format, key_notes,
};
use copartition_input::{InputFormat, ReadOptions, ReadPurpose, open};

use crate::args::{
    FormatArg, KeyArgs, KeyDisplayArgs, OutputFormat, PartitionerArg, ReportArgs,
    parse_partition_count,
};
use crate::error::{CliError, CliResult};
use crate::html_page::HtmlArg;
use crate::output::Output;
use crate::placements::{KeyPlacer, PlacementPrinter};
use crate::schemas::RegistryPropertyArgs;
use crate::stderr::print_note;

/// Print the partition of a key.
///
/// `unassigned` means that the client chooses a partition when it sends. With `-` as the key, keys are
/// read from stdin, one per line, and one answer per line is printed: the partition, `unassigned`, or
/// `refused` where the client returns an error (then the exit status is 2).
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct WhereArgs {
    #[command(flatten)]
    pub(crate) key: KeyArgs,
    /// Only with `-` as the key: the line that stands for a null key
    #[arg(long, value_name = "TOKEN")]
    pub(crate) null_token: Option<OsString>,
    /// On stdin, keep carriage returns and a byte order mark as parts of the keys
    #[arg(long)]
    exact_bytes: bool,
    /// The topic's partition count
    #[arg(
        short = 'n',
        long,
        value_name = "N",
        required_unless_present = "history",
        allow_negative_numbers = true
    )]
    partitions: Option<String>,
    /// The partition counts that the topic had, the oldest first, such as
    /// 12,24@2026-11-30T00:00:00Z: also prints where the key was
    #[arg(long, value_name = "COUNTS", conflicts_with = "partitions")]
    history: Option<String>,
    /// Also print the commands that read the key's partition of this topic; does not connect to a
    /// broker
    #[arg(short = 't', long, value_name = "NAME")]
    pub(crate) topic: Option<String>,
    /// The brokers in these commands
    #[arg(
        short = 'b',
        long,
        value_name = "BROKERS",
        requires = "topic",
        default_value = defaults::BOOTSTRAP_SERVERS
    )]
    pub(crate) bootstrap_server: String,
    #[command(flatten)]
    pub(crate) partitioner: PartitionerArg,
    #[command(flatten)]
    pub(crate) format: FormatArg,
    #[command(flatten)]
    pub(crate) html: HtmlArg,
    #[command(flatten)]
    pub(crate) display: KeyDisplayArgs,
    #[command(flatten)]
    registry_properties: RegistryPropertyArgs,
}

impl WhereArgs {
    /// The partition counts of the topic, the oldest first.
    pub(crate) fn history(&self) -> CliResult<Vec<PartitionCountPeriod>> {
        match (&self.history, &self.partitions) {
            (Some(history), _) => Ok(PartitionCountPeriod::parse_history(history)?),
            (None, Some(count)) => Ok(vec![PartitionCountPeriod {
                partition_count: parse_partition_count(count)?,
                until: None,
            }]),
            // clap requires one of them.
            (None, None) => Ok(Vec::new()),
        }
    }

    /// Whether the answer has more than the partition.
    pub(crate) fn asks_more(&self) -> bool {
        self.history.is_some() || self.topic.is_some() || self.html.is_specified()
    }
}

pub(crate) fn run(args: &WhereArgs, out: &mut Output) -> CliResult {
    let history = args.history()?;
    let partitions = history.last().map(|era| era.partition_count);
    let partitions = partitions.ok_or_else(|| copartition::Error::partition_count(""))?;
    let versions = args.key.encode_with_schema(&args.display, args.topic.as_deref())?;
    let question = KeyPlacer {
        resolved: args.partitioner.resolve()?,
        partitions,
        shown: args.display.to_key_display(),
    };
    let is_table = args.format.format == OutputFormat::Table;
    args.partitioner.print_notes(&question.resolved, args.format.format);
    if args.key.is_stdin() {
        if args.asks_more() {
            return Err(CliError::Message(
                "--history, --topic and --html take one key, got - for stdin".into(),
            ));
        }
        if args.display.schemas.is_specified() && !is_raw_bytes_format(args.key.format.key_format) {
            return Err(CliError::Message("a schema encodes one key, got - for stdin".into()));
        }
        return answer_stdin(args, &question, out);
    }
    if args.null_token.is_some() {
        return Err(CliError::Message(
            "--null-token needs - as the key, which reads keys from stdin, got another key".into(),
        ));
    }
    let key = args.key.to_bytes()?;
    let key = key.as_deref();
    let options = WhereOptions {
        partitioner: Some(question.resolved),
        history,
        topic: args.topic.clone(),
        bootstrap_servers: Some(args.bootstrap_server.clone()),
        key_display: question.shown,
    };
    let answer = match &versions {
        Some(versions) => options.run_with_versions(versions, partitions)?,
        None => options.run(key, partitions)?,
    };
    if args.topic.is_some() && answer.commands.is_empty() {
        print_note("no command: such a record can be on any partition");
    }
    let by = question.resolved.partitioner;
    key.and_then(|key| delivery_note(by, key, partitions)).into_iter().for_each(print_note);
    // Prints warnings: a shell or a program may have changed the key.
    let is_text = args.key.format.key_format == KeyFormat::Utf8 && versions.is_none();
    if is_table && is_text && !args.display.redact {
        key_notes(key.unwrap_or_default()).iter().for_each(|odd| print_note(odd));
    }
    let printed = ReportArgs::without_list(&args.format, &args.html, &args.display);
    out.print_named_result(&printed, printed.html.open()?, &answer, "", "")
}

/// Answers each line at once.
fn answer_stdin(args: &WhereArgs, question: &KeyPlacer, out: &mut Output) -> CliResult {
    let fields = ReadOptions {
        null_token: args.null_token.as_ref().map(|token| token.as_encoded_bytes().to_vec()),
        key_format: args.key.format.key_format,
        exact_bytes: args.exact_bytes,
        purpose: ReadPurpose::EachKey,
        ..ReadOptions::default()
    };
    let stdin = Box::new(std::io::stdin().lock());
    let mut source = open(InputFormat::Lines, "stdin", stdin, &fields)?;
    let mut batch = Batch::new();
    let mut answers = PlacementPrinter::start(question, args.format.format, out)?;
    let mut refused = None;
    loop {
        let more = source.read(&mut batch);
        for record in batch.records() {
            let key = record.key;
            // The lines are what is hashed, so the null token stands for a null input.
            let placement = match key {
                Some(_) => question
                    .place(key)
                    .map_err(|why| why.with_context(&source.location(record.line)))?,
                None => question.partitioner().place(None, question.partitions),
            };
            if placement == Placement::Refused && refused.is_none() {
                refused = Some((record.line, key.map(<[u8]>::to_vec)));
            }
            answers.print(key, placement, out)?;
        }
        out.flush()?;
        if !more? {
            break;
        }
    }
    answers.end(out)?;
    source.info().warnings.iter().for_each(|warning| print_note(warning));
    match refused {
        None => Ok(ExitCode::SUCCESS),
        Some((line, key)) => {
            out.flush()?;
            let why = question.partitioner().partition(key.as_deref(), question.partitions);
            if let Err(why) = why {
                print_note(&format!("stdin:{line}: {why}"));
            }
            Ok(ExitCode::from(2))
        }
    }
}

const EXAMPLES: &str = r"Examples:
  $ copartition where user-3 -n 6
  5
  $ copartition where user-3 -n 6 -P librdkafka:consistent_random
  0
  $ copartition where 42 --key-format long -n 12
  4
  $ printf 'user-1\nuser-2\n' | copartition where - -n 6
  2
  2
  $ copartition where user-3 --history 6,8@2026-11-30T00:00:00Z
  3

  partitions  partition  until
           6          5  2026-11-30T00:00:00.000Z
           8          3  now
  $ copartition where user-3 -n 6 -t orders -b localhost:9092 | grep kcat
    kcat -C -b localhost:9092 -t orders -p 5 -o beginning -e -q -f '%o\t%T\t%k\t%s\n'";
