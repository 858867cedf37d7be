//! The `--html` flag, which writes a command's report to an HTML file.
//!
//! The file is checked before the input is read, and replaced atomically at the end. The analysis
//! crate renders the HTML.

use std::ffi::{OsStr, OsString};
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use clap::{ArgMatches, Args, Command};
use copartition_analysis::format_timestamp;
use copartition_analysis::report::Report;
use tempfile::NamedTempFile;

use crate::error::{CliError, CliResult};

/// The `--html` flag.
#[derive(Args, Clone, Default)]
pub(crate) struct HtmlArg {
    /// Also write an HTML report to this file. The report is self-contained, and works offline and
    /// on a phone
    #[arg(id = "html", long = "html", value_name = "FILE")]
    file: Option<OsString>,
}

impl HtmlArg {
    pub(crate) fn is_specified(&self) -> bool {
        self.file.is_some()
    }

    /// Checks that the page can be written. Returns `None` without `--html`.
    ///
    /// Commands call this before they read their input, so that a wrong path fails at once.
    pub(crate) fn open(&self) -> CliResult<Option<PageFile>> {
        let Some(typed_path) = &self.file else { return Ok(None) };
        // Symbolic links are resolved, so that the page replaces a link's target and not the link.
        let path = fs::canonicalize(typed_path).unwrap_or_else(|_| typed_path.into());

        let invalid_path = |reason: &str| {
            let path = typed_path.display();
            CliError::Message(format!("cannot write the HTML report to {path}: {reason}"))
        };
        if let Some(directory) = path.parent()
            && !directory.as_os_str().is_empty()
            && !directory.is_dir()
        {
            return Err(invalid_path("the directory does not exist"));
        }
        // The page must not replace a directory or a device.
        let is_special_file = || fs::metadata(&path).is_ok_and(|metadata| !metadata.is_file());
        if path.file_name().is_none() || is_special_file() {
            return Err(invalid_path("it is not a regular file"));
        }

        // The trial file is removed at once, so that nothing is left if the command is stopped.
        create_temporary_file(&path).map_err(|error| file_error(typed_path, &error))?;
        Ok(Some(PageFile { typed_path: typed_path.clone(), path }))
    }
}

/// The destination of an HTML page, after [`HtmlArg::open`] has checked it.
pub(crate) struct PageFile {
    /// The path as the user typed it, for error messages.
    typed_path: OsString,
    path: PathBuf,
}

impl PageFile {
    /// Writes `report` as a page that also shows `command_line` and the current time. If writing
    /// fails, an existing file stays unchanged.
    pub(crate) fn write(&self, report: Report, command_line: &str) -> CliResult<()> {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let now = format_timestamp(i64::try_from(now.as_millis()).unwrap_or(i64::MAX));
        let report = report.with_command(command_line).with_note(format!("Generated at {now}"));
        self.write_atomically(report.to_html_page().as_bytes())
            .map_err(|error| file_error(&self.typed_path, &error))
    }

    /// Writes `html` to a temporary file, and renames that. The permissions of an existing page are
    /// kept.
    fn write_atomically(&self, html: &[u8]) -> io::Result<()> {
        let mut temporary = create_temporary_file(&self.path)?;
        let file = temporary.as_file_mut();
        if let Ok(existing) = fs::metadata(&self.path) {
            file.set_permissions(existing.permissions())?;
        }
        file.write_all(html)?;
        file.sync_all()?;
        temporary.persist(&self.path)?;
        Ok(())
    }
}

/// Fails if the page of `--html` would replace a file that the command reads.
///
/// `make_parser` builds the clap parser, and is only called if the page's file already exists.
pub(crate) fn reject_input_as_page(
    matches: &ArgMatches,
    make_parser: fn() -> Command,
) -> CliResult<()> {
    let Some((command_name, matches)) = matches.subcommand() else { return Ok(()) };
    let Ok(Some(typed_path)) = matches.try_get_one::<OsString>("html") else { return Ok(()) };
    let Some(page) = fs::canonicalize(typed_path).ok().filter(|page| page.is_file()) else {
        return Ok(());
    };

    let parser = make_parser();
    let args = parser.find_subcommand(command_name).into_iter().flat_map(Command::get_arguments);
    let mut inputs: Vec<&OsStr> = Vec::new();
    for arg in args.filter(|arg| is_input_file_arg(arg)) {
        if let Ok(Some(files)) = matches.try_get_raw(arg.get_id().as_str()) {
            inputs.extend(files);
        }
    }
    if let Ok(Some(cluster_configs)) = matches.try_get_many::<(String, OsString)>("config") {
        inputs.extend(cluster_configs.map(|(_, file)| file.as_os_str()));
    }
    // On Linux, this link leads to the file that the shell has redirected to stdin.
    inputs.push(OsStr::new("/dev/stdin"));

    if inputs.iter().any(|input| fs::canonicalize(input).is_ok_and(|input| input == page)) {
        return Err(CliError::Message(format!(
            "the HTML report would overwrite the input file {}: pass a different file name to \
             --html",
            typed_path.display()
        )));
    }
    Ok(())
}

/// Returns whether the values of `arg` are files that the command reads, judging by its value name
/// in the help.
pub(crate) fn is_input_file_arg(arg: &clap::Arg) -> bool {
    let mut value_names = arg.get_value_names().into_iter().flatten();
    arg.get_id() != "html" && value_names.any(|name| name == "FILE" || name == "INPUT")
}

/// Creates a file beside `page`, because a file can only be renamed within one file system. On
/// Unix, only its owner can read it.
fn create_temporary_file(page: &Path) -> io::Result<NamedTempFile> {
    NamedTempFile::with_prefix_in(".copartition-", page.parent().unwrap_or(Path::new(".")))
}

fn file_error(path: &OsStr, error: &io::Error) -> CliError {
    CliError::Message(format!("{}: {error}", path.display()))
}
