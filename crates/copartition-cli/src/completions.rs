//! `copartition completions`: prints the tab completion script for a shell.

use std::process::ExitCode;

use clap::{Args, Command};
use clap_complete::Shell;

use crate::error::CliResult;
use crate::output::Output;

/// Print a shell completion script.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct CompletionsArgs {
    /// The shell to generate the script for
    pub(crate) shell: Shell,
}

pub(crate) fn run(args: &CompletionsArgs, mut parser: Command, output: &mut Output) -> CliResult {
    // The script goes to a buffer first, because clap_complete panics if a write fails.
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut parser, "copartition", &mut script);
    output.write_bytes(&script)?;
    Ok(ExitCode::SUCCESS)
}

const EXAMPLES: &str = r"Examples:
  $ source <(copartition completions bash)";
