//! `copartition group`: prints the partition of `__consumer_offsets` that stores a consumer group.

use clap::{ArgGroup, Args};
use copartition_analysis::GroupOptions;

use crate::args::{FormatArg, KeyDisplayArgs, ReportArgs, parse_partition_count};
use crate::error::CliResult;
use crate::html_page::HtmlArg;
use crate::input::ConnectionArgs;
use crate::output::Output;

/// Print the partition of __consumer_offsets that stores a consumer group's offsets.
///
/// The same formula gives the partition of a transactional id in __transaction_state. The formula
/// is Apache Kafka's, and other brokers may use a different one.
///
/// With -b, the command also looks up the group's coordinator. It exits with 1 if that broker is
/// not the leader of the partition, and with 3 (cannot tell) if the partition has no leader.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
// The connection flags require an argument with the id `topic`. The group's name stands in for it.
#[command(group(ArgGroup::new("topic").args(["name"])))]
pub(crate) struct GroupArgs {
    /// The consumer group id
    pub(crate) name: String,
    /// The number of partitions in __consumer_offsets [default: 50, or with -b the broker's count]
    #[arg(short = 'n', long, value_name = "N", allow_negative_numbers = true)]
    partitions: Option<String>,
    #[command(flatten)]
    pub(crate) connection: ConnectionArgs,
    #[command(flatten)]
    pub(crate) format: FormatArg,
    #[command(flatten)]
    pub(crate) html: HtmlArg,
}

pub(crate) fn run(args: &GroupArgs, output: &mut Output) -> CliResult {
    let partitions = args.partitions.as_deref().map(parse_partition_count).transpose()?;
    let report = ReportArgs::without_list(&args.format, &args.html, &KeyDisplayArgs::default());
    let page = report.html.open()?;

    let mut options = GroupOptions { partitions, coordinator: None };
    if args.connection.is_specified() {
        add_coordinator(args, &mut options)?;
    }
    let result = options.run(&args.name);
    output.print_named_result(&report, page, &result, "", "")
}

#[cfg(feature = "librdkafka")]
fn add_coordinator(args: &GroupArgs, options: &mut GroupOptions) -> CliResult<()> {
    let properties = args.connection.load_properties(None)?;
    let timeout = args.connection.timeout();
    options.coordinator =
        Some(copartition_input::find_coordinator(&args.name, &properties, timeout)?);
    Ok(())
}

#[cfg(not(feature = "librdkafka"))]
fn add_coordinator(_: &GroupArgs, _: &mut GroupOptions) -> CliResult<()> {
    Err(crate::error::CliError::Message(crate::input::NO_KAFKA_MESSAGE.into()))
}

const EXAMPLES: &str = r"Examples:
  $ copartition group my-group
  12 (of 50)";
