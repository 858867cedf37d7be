//! Snapshot tests of what the CLI prints. Each file in `cases/` has a one-sentence description, a
//! bash command after `$ `, and the command's expected output.
//!
//! `cargo test -p copartition-cli --test cases identify` runs the cases with `identify` in their
//! names. With `SNAPSHOTS=overwrite`, the actual output is written into the files. To add a case,
//! write the description and the command, and record the output in that way.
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

/// The minimum number of case files. Fewer mean that files are missing from the checkout.
const MIN_CASES: usize = 207;

fn main() {
    let arguments = Arguments::from_args();
    let crate_dir = Path::new(env!("CARGO_MANIFEST_DIR"));
    // Each case runs in its own empty directory, `ROOT/cases/NAME`. Through these links, it finds
    // the repository's files at paths such as `../../examples`.
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("cases-{}", std::process::id()));
    fs::create_dir_all(&root).unwrap();
    #[cfg(unix)]
    for shared in ["crates", "examples"] {
        let target = crate_dir.join("../..").join(shared);
        std::os::unix::fs::symlink(target, root.join(shared)).unwrap();
    }

    let entries = fs::read_dir(crate_dir.join("tests/cases")).unwrap();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    assert!(files.len() >= MIN_CASES, "expected at least {MIN_CASES} cases, got {}", files.len());

    let to_trial = |file: PathBuf| {
        let name = file.file_stem().unwrap().to_string_lossy().into_owned();
        let directory = root.join("cases").join(&name);
        let is_ignored = !should_run(&fs::read_to_string(&file).unwrap());
        Trial::test(name, move || run_case(&file, &directory)).with_ignored_flag(is_ignored)
    };
    let conclusion = libtest_mimic::run(&arguments, files.into_iter().map(to_trial).collect());
    fs::remove_dir_all(&root).unwrap();
    conclusion.exit()
}

/// Returns whether a case suits this run and this operating system, given the text of its file.
fn should_run(case: &str) -> bool {
    if case.contains("\nSlow: ") && !is_full_run() {
        return false;
    }
    // With librdkafka, these cases would connect to brokers that they have not started.
    if case.contains("this build cannot connect to a broker") && cfg!(feature = "librdkafka") {
        return false;
    }
    if case.contains("\nLinux only: ") {
        return cfg!(target_os = "linux");
    }
    cfg!(unix)
}

/// Runs the command of a case file in `directory`, and compares the output with the file.
///
/// Each `copartition` command that the output suggests as a next step is run too, unless it has a
/// placeholder. It must not exit with 2.
fn run_case(file: &Path, directory: &Path) -> Result<(), Failed> {
    let text = fs::read_to_string(file)?;
    // The header is the description and the command. The output sections start with `--- `.
    let header = text.split("\n--- ").next().unwrap_or_default().trim_end();
    let (_, script) = header.split_once("\n$ ").ok_or("expected a sentence, then `$ COMMAND`")?;
    fs::create_dir_all(directory)?;
    let output = transcript::run_bash(script, directory);

    for command in suggested_commands(&String::from_utf8_lossy(&output.stdout)) {
        let next_output = transcript::run_bash(command, directory);
        if next_output.status.code() == Some(2) {
            let details = transcript::format(&next_output);
            return Err(format!("the suggested command `{command}` failed: {details}").into());
        }
    }

    let mut printed = transcript::format(&output);
    if script.contains("--redact") {
        let second_directory = directory.with_extension("again");
        fs::create_dir_all(&second_directory)?;
        let second_output = transcript::run_bash(script, &second_directory);
        printed = number_digests(&printed, &transcript::format(&second_output));
    }

    let actual = format!("{header}\n{printed}");
    let assert = Assert::new().action_env("SNAPSHOTS").palette(Palette::plain());
    Ok(assert.try_eq(Some(&"actual"), actual.into(), Data::read_from(file, None).raw())?)
}

/// Replaces the salted digests of `--redact` with `[digest 001]`, `[digest 002]` and so on.
///
/// A digest is a word of 12 hexadecimal digits that a second run does not print. So a key in
/// hexadecimal, or a digest without a salt, stays in the snapshot.
fn number_digests(first_run: &str, second_run: &str) -> String {
    let mut text = first_run.to_string();
    let mut count = 0;
    for word in first_run.split(|c: char| !c.is_ascii_hexdigit()) {
        if word.len() == 12 && !second_run.contains(word) && text.contains(word) {
            count += 1;
            text = text.replace(word, &format!("[digest {count:03}]"));
        }
    }
    text
}

/// Returns the `copartition` commands under "next" in a report, which are indented by six spaces.
/// Commands with a placeholder cannot be run, and are left out.
fn suggested_commands(stdout: &str) -> impl Iterator<Item = &str> {
    const PLACEHOLDERS: [&str; 9] =
        ["BROKERS", "CLIENT", "KEY", "NAME", "OTHER", "PARTITIONER", "PARTITIONS", "TIME", "TOPIC"];
    let commands = stdout.lines().filter_map(|line| line.strip_prefix("      "));
    commands.filter(|line| {
        let mut words = line.split([' ', ':', '@']);
        words.next() == Some("copartition") && !words.any(|word| PLACEHOLDERS.contains(&word))
    })
}
