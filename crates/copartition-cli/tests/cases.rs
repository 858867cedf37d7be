//! Tests what the command prints. Each file of `cases/` has a sentence, a command for bash, and its
//! output.
//!
//! `cargo test -p copartition-cli --test cases identify` runs those with `identify` in their names.
//! With `SNAPSHOTS=overwrite` in front, the new output is written into the files. For a new file,
//! write the sentence and the command.
//!
//! A command must also work with the bash 3.2 and the BSD tools of macOS. If it cannot, add a line
//! `Linux only: REASON.` below the sentence. Windows ignores all cases. A case with a line
//! `Slow: REASON.` is ignored unless `COPARTITION_FULL_TESTS=1` is set.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    reason = "a test must stop if it cannot read its cases"
)]

#[path = "../../copartition-analysis/tests/scale.rs"]
mod scale;
#[path = "command/transcript.rs"]
mod transcript;

use std::fs;
use std::path::{Path, PathBuf};

use libtest_mimic::{Arguments, Failed, Trial};
use snapbox::report::Palette;
use snapbox::{Assert, Data};

use crate::scale::is_full_run;

/// With fewer files some are missing.
const LEAST: usize = 207;

fn main() {
    let arguments = Arguments::from_args();
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    // Each case starts in an empty folder and finds the checkout's `examples` at `../../examples`.
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("cases-{}", std::process::id()));
    fs::create_dir_all(&root).unwrap();
    #[cfg(unix)]
    for shared in ["crates", "examples"] {
        std::os::unix::fs::symlink(here.join("../..").join(shared), root.join(shared)).unwrap();
    }

    let entries = fs::read_dir(here.join("tests/cases")).unwrap();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    assert!(files.len() >= LEAST, "{LEAST} cases wanted, got {}", files.len());
    let trial = |file: PathBuf| {
        let name = file.file_stem().unwrap().to_string_lossy().into_owned();
        let folder = root.join("cases").join(&name);
        let is_ignored = !should_run(&fs::read_to_string(&file).unwrap());
        Trial::test(name, move || check(&file, &folder)).with_ignored_flag(is_ignored)
    };
    let done = libtest_mimic::run(&arguments, files.into_iter().map(trial).collect());
    fs::remove_dir_all(&root).unwrap();
    done.exit()
}

/// Returns whether a case suits this run and this operating system, given the text of its file.
fn should_run(case: &str) -> bool {
    if case.contains("\nSlow: ") && !is_full_run() {
        return false;
    }
    if case.contains("\nLinux only: ") {
        return cfg!(target_os = "linux");
    }
    cfg!(unix)
}

/// Runs the command of a file in its own folder, and compares the output with the file.
fn check(file: &Path, folder: &Path) -> Result<(), Failed> {
    let text = fs::read_to_string(file)?;
    let asked = text.split("\n--- ").next().unwrap_or_default().trim_end();
    let (_, script) = asked.split_once("\n$ ").ok_or("wanted a sentence, then `$ COMMAND`")?;
    fs::create_dir_all(folder)?;
    let output = transcript::bash(script, folder);
    for command in to_go_on(&String::from_utf8_lossy(&output.stdout)) {
        let next = transcript::bash(command, folder);
        if next.status.code() == Some(2) {
            return Err(format!("`{command}` was suggested: {}", transcript::of(&next)).into());
        }
    }
    let came = format!("{asked}\n{}", transcript::of(&output));
    let assert = Assert::new().action_env("SNAPSHOTS").palette(Palette::plain());
    Ok(assert.try_eq(Some(&"what came"), came.into(), Data::read_from(file, None).raw())?)
}

/// The commands at the end of reports, except those with a placeholder.
fn to_go_on(printed: &str) -> impl Iterator<Item = &str> {
    const TO_REPLACE: [&str; 7] =
        ["BROKERS", "CLIENT", "KEY", "NAME", "OTHER", "PARTITIONS", "TOPIC"];
    let commands = printed.lines().filter_map(|line| line.strip_prefix("      "));
    commands.filter(|line| {
        let mut words = line.split([' ', ':']);
        words.next() == Some("copartition") && !words.any(|word| TO_REPLACE.contains(&word))
    })
}
