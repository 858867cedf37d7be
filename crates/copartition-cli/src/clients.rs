//! `copartition clients`: lists the known clients, their settings and all partitioners.

use clap::Args;
use copartition_analysis::list_clients;

use crate::args::BasicReportArgs;
use crate::error::CliResult;
use crate::output::Output;

/// List the known clients and their partitioner settings.
///
/// A star marks each client's default. Pass the name at the start of a row to -P in other commands.
/// --details adds earlier versions, the evidence for each client's behavior, and every partitioner
/// with its aliases.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ClientsArgs {
    #[command(flatten)]
    pub(crate) report: BasicReportArgs,
}

pub(crate) fn run(args: &ClientsArgs, output: &mut Output) -> CliResult {
    output.print_basic_result(&args.report, &list_clients())
}

const EXAMPLES: &str = r"Examples:
  $ copartition clients | grep -A 3 ^kafka-go
  kafka-go
  * kafka-go:round_robin         Balancer: &kafka.RoundRobin{} (ignored, round
                                 robin)
    kafka-go:hash                Balancer: &kafka.Hash{} (fnv1a-abs)
  $ copartition clients --details | grep -A 5 '^Partitioner librdkafka:consistent$'
  Partitioner librdkafka:consistent
  keys       crc32
  empty key  hashed
  null key   hashed like an empty key
  alias      consistent
  client     librdkafka, partitioner=consistent";
