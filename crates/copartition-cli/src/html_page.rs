//! The page of `--html`, and its file.

use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use clap::{ArgMatches, Args, Command};
use copartition_analysis::format_timestamp;
use copartition_analysis::report::Report;

use crate::error::{CliError, CliResult};

#[derive(Args, Clone, Default)]
pub(crate) struct HtmlArg {
    /// Also write the answer as an HTML page: a single file that works offline and on a phone
    #[arg(id = "html", long = "html", value_name = "FILE")]
    file: Option<OsString>,
}

/// A page that can be written.
pub(crate) struct PageFile {
    given: OsString,
    file: PathBuf,
    /// The temporary name of the unfinished page: in the same folder, since a file can only be
    /// renamed within one disk.
    unfinished: PathBuf,
}

impl HtmlArg {
    pub(crate) fn is_specified(&self) -> bool {
        self.file.is_some()
    }

    /// Checks that the page can be written, before a long input is read; `None` without `--html`.
    pub(crate) fn open(&self) -> CliResult<Option<PageFile>> {
        let Some(given) = &self.file else { return Ok(None) };
        // If it is a link, its target is replaced and not the link.
        let file = fs::canonicalize(given).unwrap_or_else(|_| given.into());
        let wanted = |what| Err(CliError::Message(format!("{what}, got {}", given.display())));
        let folder = file.parent().filter(|folder| !folder.as_os_str().is_empty());
        if folder.is_some_and(|folder| !folder.is_dir()) {
            return wanted("the folder for the page must exist");
        }
        // A folder or a device must not be replaced.
        if file.file_name().is_none() || fs::metadata(&file).is_ok_and(|file| !file.is_file()) {
            return wanted("the page must be a file");
        }
        // Not the process id: in a container that is always the same, and a page that a killed run has
        // left would block all others.
        let unfinished = format!(".copartition-{:016x}.unfinished", RandomState::new().hash_one(0));
        let unfinished = file.with_file_name(unfinished);
        // Removed again, so that nothing is left if the command is stopped.
        create(&unfinished)
            .and_then(|_| fs::remove_file(&unfinished))
            .map_err(|why| failed(given, &why))?;
        Ok(Some(PageFile { given: given.clone(), file, unfinished }))
    }
}

impl PageFile {
    /// Writes the page, whole or not at all; `command` is the one that made it.
    pub(crate) fn write(&self, report: Report, command: &str) -> CliResult<()> {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let now = format_timestamp(i64::try_from(now.as_millis()).unwrap_or(i64::MAX));
        let report = report.with_command(command).with_note(format!("Made {now}"));
        let written = self.put(report.to_html_page().as_bytes());
        written.map_err(|why| {
            let _ = fs::remove_file(&self.unfinished);
            failed(&self.given, &why)
        })
    }

    fn put(&self, page: &[u8]) -> io::Result<()> {
        let mut file = create(&self.unfinished)?;
        if let Ok(before) = fs::metadata(&self.file) {
            file.set_permissions(before.permissions())?;
        }
        file.write_all(page)?;
        file.sync_all()?;
        fs::rename(&self.unfinished, &self.file)
    }
}

/// Refuses a page that would replace a file which the command reads.
pub(crate) fn reject_input_as_page(matches: &ArgMatches, parser: fn() -> Command) -> CliResult<()> {
    let Some((name, matches)) = matches.subcommand() else { return Ok(()) };
    let Ok(Some(given)) = matches.try_get_one::<OsString>("html") else { return Ok(()) };
    let Some(page) = fs::canonicalize(given).ok().filter(|page| page.is_file()) else {
        return Ok(());
    };
    let parser = parser();
    let args = parser.find_subcommand(name).into_iter().flat_map(Command::get_arguments);
    let files = args
        .filter(|arg| is_input_file_arg(arg))
        .filter_map(|arg| matches.try_get_raw(arg.get_id().as_str()).ok()?);
    let configs = matches.try_get_many::<(String, OsString)>("config").ok().flatten();
    let configs = configs.into_iter().flatten().map(|(_, file)| file.as_os_str());
    // On Linux, this link leads to the file that the shell has opened as stdin.
    let mut inputs = files.flatten().chain(configs).chain([OsStr::new("/dev/stdin")]);
    if inputs.any(|input| fs::canonicalize(input).is_ok_and(|input| input == page)) {
        return Err(CliError::Message(format!(
            "the page must not replace an input, got {}; give --html another file name",
            given.display()
        )));
    }
    Ok(())
}

/// Creates a file that only its owner can read, since a page has keys.
fn create(file: &Path) -> io::Result<File> {
    let mut options = File::options();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options.open(file)
}

fn failed(given: &OsStr, why: &io::Error) -> CliError {
    CliError::Message(format!("{}: {why}", given.display()))
}

/// Whether the values of an argument are files that the command reads.
pub(crate) fn is_input_file_arg(arg: &clap::Arg) -> bool {
    let mut kinds = arg.get_value_names().into_iter().flatten();
    arg.get_id() != "html" && kinds.any(|kind| kind == "FILE" || kind == "INPUT")
}
