//! Runs programs for tests, and formats their output as a transcript, which is the format of the
//! snapshot files in `cases/`.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Output, Stdio};

/// Returns a command that ignores the user's broker, proxy and color settings, which would
/// otherwise apply to the CLI.
pub(crate) fn isolated_command(program: &str) -> Command {
    let mut command = Command::new(program);
    command.env("KCAT_CONFIG", "").env_remove("RPK_BROKERS").env("NO_PROXY", "*");
    command.env_remove("CLICOLOR_FORCE").env_remove("NO_COLOR");
    command
}

/// Runs a bash script in `directory`, with the CLI under test first on the `PATH`.
pub(crate) fn run_bash(script: &str, directory: &Path) -> Output {
    let cli_directory = Path::new(env!("CARGO_BIN_EXE_copartition")).parent().unwrap();
    let old_path = std::env::var_os("PATH").unwrap_or_default();
    let paths = [cli_directory.into()].into_iter().chain(std::env::split_paths(&old_path));
    let mut bash = isolated_command("bash");
    bash.args(["-c", script]).current_dir(directory);
    run(bash.env("PATH", std::env::join_paths(paths).unwrap()), "")
}

/// Runs a program with `input` on its stdin, and captures its output.
pub(crate) fn run(command: &mut Command, input: &str) -> Output {
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = match command.spawn() {
        Ok(child) => child,
        Err(error) => {
            let program = command.get_program().to_string_lossy();
            panic!("{program}: {error} (Debian: apt install {program})")
        }
    };
    let mut stdin = child.stdin.take().unwrap();
    std::thread::scope(|scope| {
        // Another thread writes the input, because the program prints while it reads, and a full
        // pipe would block both sides. A write error is ignored: a program that fails early does
        // not read all its input.
        scope.spawn(move || stdin.write_all(input.as_bytes()));
        child.wait_with_output().unwrap()
    })
}

/// Formats a program's stdout, stderr and exit status, each after a line that starts with `---`.
/// An empty stream is left out.
pub(crate) fn format(output: &Output) -> String {
    let section = |title: &str, bytes: &[u8]| match bytes {
        [] => String::new(),
        // Carriage returns are made visible, because snapbox treats `\r\n` and `\n` as equal.
        bytes => format!("--- {title}\n{}", String::from_utf8_lossy(bytes).replace('\r', "␍")),
    };
    let exit = output.status.code().map_or("by a signal".into(), |code| code.to_string());
    section("stdout", &output.stdout)
        + &section("stderr", &output.stderr)
        + &format!("--- exit {exit}\n")
}
