//! Tests `cargo xtask oracle --latest` with an npm that names a fixed version as the newest one.

#![cfg(unix)]

use std::error::Error;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::{env, fs};

use snapbox::cmd::{Command, cargo_bin};

#[test]
#[ignore = "installs two versions of kafkajs: the suite `oracle` runs it"]
fn only_a_release_that_gave_the_same_answers_passes() -> Result<(), Box<dyn Error>> {
    let cases = [
        ("echo 2.2.4", 0, "2.2.4 | same partitions"),
        ("echo 1.16.0", 1, "1.16.0 | **different partitions**"),
        ("echo 0.0.0-missing", 1, "0.0.0-missing | could not be installed or run"),
        ("false", 1, "unknown | could not be installed or run"),
    ];
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("latest-releases");
    fs::create_dir_all(&directory)?;
    let path = format!("{}:{}", directory.display(), env::var("PATH")?);

    for (view, status, result) in cases {
        let npm = format!(
            "#!/bin/sh\ncase $* in\nview*) {view} ;;\n*-missing*) exit 1 ;;\n\
             *) PATH=${{PATH#*:}} exec npm \"$@\" ;;\nesac\n"
        );
        fs::write(directory.join("npm"), npm)?;
        fs::set_permissions(directory.join("npm"), fs::Permissions::from_mode(0o755))?;

        Command::new(cargo_bin!("xtask"))
            .args(["oracle", "--latest", "kafkajs@2"])
            .env("PATH", &path)
            .assert()
            .code(status)
            .stdout_eq(format!("...\n| kafkajs | node | 2.2.4 | {result} |\n"));
    }
    Ok(())
}
