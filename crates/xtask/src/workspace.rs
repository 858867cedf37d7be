//! Finds folders, and runs commands: without output, unless they fail.

use std::fs::File;
use std::io::{Read, Write};
#[cfg(unix)]
pub use std::os::unix::fs::symlink;
#[cfg(windows)]
pub use std::os::windows::fs::symlink_file as symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The error of a task: what failed, and the whole output of the failed command.
pub type Result<T = ()> = std::result::Result<T, String>;

/// The checkout, and how it is built.
#[derive(Clone)]
pub struct Workspace {
    root: PathBuf,
    profile: &'static str,
    /// None builds for this machine.
    cross: Option<CrossCompilation>,
    /// Whether the Rust tests use their full seed counts and input sizes.
    full_tests: bool,
}

/// How another platform is built for.
#[derive(Clone)]
struct CrossCompilation {
    /// Rust's name of the platform.
    target: String,
    /// The folder with cargo-zigbuild.
    zig: PathBuf,
}

/// The setting with which Rust makes shared libraries for musl. Without it everything is static.
fn shared_musl(target: &str) -> Option<(String, &'static str)> {
    let name = target.to_uppercase().replace('-', "_");
    let setting = (format!("CARGO_TARGET_{name}_RUSTFLAGS"), "-C target-feature=-crt-static");
    target.ends_with("-musl").then_some(setting)
}

/// The oldest glibc that released programs run with, as cargo-zigbuild takes it: CentOS 7 has it.
const GLIBC: &str = ".2.17";

impl Workspace {
    /// Finds the checkout of this runner. It uses the profile `dev`, which builds fast.
    pub fn find() -> Self {
        let manifest = Path::new(env!("CARGO_MANIFEST_DIR"));
        let root = manifest.ancestors().nth(2).unwrap_or(manifest);
        Self { root: root.to_path_buf(), profile: "dev", cross: None, full_tests: false }
    }

    /// Returns the same checkout, where the Rust tests use their full seed counts and input sizes.
    pub fn with_full_tests(&self) -> Self {
        Self { full_tests: true, ..self.clone() }
    }

    /// The same checkout with the profile that builds fastest. Its folder is its own, so packages
    /// without the analysis do not replace those with it.
    pub fn with_lean_profile(&self) -> Self {
        Self { profile: "lean", ..self.clone() }
    }

    /// The same checkout with the profile of the libraries that users install from source.
    pub fn with_published_profile(&self) -> Self {
        Self { profile: "published", ..self.clone() }
    }

    /// The same checkout with the profile of `cargo install`, with which users build the command.
    pub fn with_release_profile(&self) -> Self {
        Self { profile: "release", ..self.clone() }
    }

    /// The same checkout, built as it is released, for a platform by Rust's name. `zig` is the folder
    /// with cargo-zigbuild, which compiles C and links.
    pub fn with_cross_target(&self, target: &str, zig: &Path) -> Self {
        let cross = CrossCompilation { target: target.to_owned(), zig: zig.to_path_buf() };
        Self { profile: "packaged", cross: Some(cross), ..self.clone() }
    }

    /// A path inside the checkout.
    pub fn path(&self, inside: &str) -> PathBuf {
        self.root.join(inside)
    }

    /// `target/INSIDE`: everything that is built or downloaded.
    pub fn target_path(&self, inside: &str) -> PathBuf {
        self.root.join("target").join(inside)
    }

    /// `target/stage/INSIDE`: installed like by a user.
    pub fn staged_path(&self, inside: &str) -> PathBuf {
        self.target_path("stage").join(inside)
    }

    /// The results of [`build`](Self::build).
    pub fn artifact_path(&self, file: &str) -> PathBuf {
        let folder = if self.profile == "dev" { "debug" } else { self.profile };
        let platform = self.cross.as_ref().map_or("", |cross| &cross.target);
        self.target_path(platform).join(folder).join(file)
    }

    /// The profile's name, for tools that call cargo themselves.
    pub fn profile(&self) -> &'static str {
        self.profile
    }

    /// A command that runs in the checkout.
    pub fn command(&self, program: impl AsRef<Path>) -> Command {
        let mut command = Command::new(program.as_ref());
        command.current_dir(&self.root).stdin(Stdio::null());
        // Python's compiled modules: the checkout stays clean, and only what is used is compiled.
        command.env("PYTHONPYCACHEPREFIX", self.target_path("tools/pycache"));
        // Many containers set these. Python would then compile even its standard library at each start,
        // and write each line by itself.
        command.env_remove("PYTHONDONTWRITEBYTECODE").env_remove("PYTHONUNBUFFERED");
        if self.full_tests {
            command.env("COPARTITION_FULL_TESTS", "1");
        }
        // `cargo run` describes the xtask package in these variables. The build script of ring
        // watches them, so with them a later plain `cargo test` would compile ring again.
        for (name, _) in std::env::vars_os() {
            let text = name.to_string_lossy();
            if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
                command.env_remove(&name);
            }
        }
        if let Some(cross) = &self.cross {
            let mut path = cross.zig.clone().into_os_string();
            path.push(":");
            path.push(std::env::var_os("PATH").unwrap_or_default());
            // zig and cargo-zigbuild keep what they made there.
            command.env("PATH", path).env("XDG_CACHE_HOME", self.target_path("tools/cache"));
            // Rust must not strip for macOS (see `.cargo/config.toml`), so the linker does it.
            if cross.target.ends_with("-darwin") {
                let target = cross.target.to_uppercase().replace('-', "_");
                command.env(format!("CARGO_TARGET_{target}_RUSTFLAGS"), "-Clink-arg=-Wl,-S,-x");
            }
        }
        command
    }

    /// The same `cargo` that runs this task. It always builds in `target/`.
    pub fn cargo(&self) -> Command {
        let cargo = std::env::var_os("CARGO").map_or_else(|| "cargo".into(), PathBuf::from);
        let mut command = self.command(cargo);
        command.env("CARGO_TARGET_DIR", self.target_path(""));
        command
    }

    /// The linker that cargo-zigbuild has made for the platform. cargo compiles everything again for
    /// another one.
    pub fn linker(&self) -> Result<(String, String)> {
        let target = self.cross.as_ref().map_or("", |cross| &cross.target);
        let cache = self.target_path("tools/cache/cargo-zigbuild");
        let name = format!("zigcc-{target}[.-]*");
        let found = capture_stdout(self.command("find").arg(cache).args(["-name", &name]))?;
        let linker =
            found.lines().next().ok_or_else(|| format!("cargo-zigbuild made no {name}"))?;
        let setting = target.to_uppercase().replace('-', "_");
        Ok((format!("CARGO_TARGET_{setting}_LINKER"), linker.to_owned()))
    }

    /// Builds packages: `arguments` are those of `cargo build`.
    pub fn build(&self, arguments: &[&str]) -> Result {
        run(self.cargo_build().args(arguments).envs(shared_musl(&self.target_triple()?)))
    }

    /// Rust's name of the platform that is built for.
    pub fn target_triple(&self) -> Result<String> {
        match &self.cross {
            Some(cross) => Ok(cross.target.clone()),
            None => Ok(capture_stdout(self.command("rustc").arg("--print=host-tuple"))?
                .trim()
                .to_owned()),
        }
    }

    /// `cargo build`, or for another platform `cargo rustc`, which also takes options for the compiler.
    pub fn cargo_build(&self) -> Command {
        let Some(CrossCompilation { target, .. }) = &self.cross else {
            let mut cargo = self.cargo();
            cargo.args(["build", "--profile", self.profile]);
            // The builds for tests then share their dependencies with each other and with `cargo test`.
            cargo.args((self.profile == "dev").then_some("--package=workspace-hack"));
            return cargo;
        };
        // zig's linker does not take the list of exported functions that Rust writes for Windows.
        let mut cargo = match target.contains("-windows-") {
            true => self.cargo(),
            false => self.command("cargo-zigbuild"),
        };
        let glibc = if target.ends_with("-linux-gnu") { GLIBC } else { "" };
        cargo.env("CARGO_TARGET_DIR", self.target_path("")).args([
            "rustc",
            "--target",
            &format!("{target}{glibc}"),
        ]);
        cargo.args(["--profile", self.profile]);
        cargo
    }
}

/// Runs a command and waits. Its output is only printed if it fails.
pub fn run(command: &mut Command) -> Result {
    capture_output(command).map(drop)
}

/// Runs a command and shows its output.
pub fn run_visibly(command: &mut Command) -> Result {
    let status = command.status().map_err(|why| format!("{}: {why}", format_command(command)))?;
    if status.success() { Ok(()) } else { Err(format!("{status}: {}", format_command(command))) }
}

/// Runs a test runner and returns how many tests passed. 0 is a failure: the tests were not found.
pub fn run_tests(command: &mut Command) -> Result<usize> {
    count_passed_tests(&capture_output(command)?)
        .map_err(|why| format!("{}: {why}", format_command(command)))
}

/// Returns how many tests passed, by what their runner printed. 0 is a failure.
pub fn count_passed_tests(printed: &str) -> Result<usize> {
    match printed.lines().map(passed).sum() {
        0 => Err(format!("no test ran\n{printed}")),
        count => Ok(count),
    }
}

/// The number of tests from the last line of a test runner: `test result: ok. 12 passed; ...` of
/// cargo, `12 passed in 3s` of pytest, `ℹ pass 12` of Node.js.
fn passed(line: &str) -> usize {
    let words: Vec<&str> = line.split([' ', ';', ',']).collect();
    let count = match words.iter().position(|word| *word == "passed") {
        Some(at) if at > 0 => words[at - 1],
        None if words.len() == 3 && words[1] == "pass" => words[2],
        _ => "",
    };
    count.parse().unwrap_or(0)
}

/// Runs a command and returns its stdout and stderr, in their order.
pub fn capture_output(command: &mut Command) -> Result<String> {
    let name = format_command(command);
    let failed = |why: std::io::Error| format!("{name}: {why}");
    let (mut reader, writer) = std::io::pipe().map_err(failed)?;
    command.stdout(writer.try_clone().map_err(failed)?).stderr(writer);
    let mut child = command.spawn().map_err(failed)?;
    // Otherwise `Command` keeps the pipe open, and reading never ends.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut printed = Vec::new();
    reader.read_to_end(&mut printed).map_err(failed)?;
    let status = child.wait().map_err(failed)?;
    let printed = String::from_utf8_lossy(&printed).into_owned();
    if status.success() { Ok(printed) } else { Err(format!("{status}: {name}\n{printed}")) }
}

/// Runs a command and returns its stdout.
pub fn capture_stdout(command: &mut Command) -> Result<String> {
    capture_stdout_with_input(command, String::new())
}

/// Runs a command with `input` on stdin and returns its stdout.
pub fn capture_stdout_with_input(command: &mut Command, input: String) -> Result<String> {
    let name = format_command(command);
    let failed = |why: std::io::Error| format!("{name}: {why}");
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().map_err(failed)?;
    let stdin = child.stdin.take();
    // Written in another thread: otherwise a program that answers line by line would block.
    let writer =
        std::thread::spawn(move || stdin.map(|mut stdin| stdin.write_all(input.as_bytes())));
    let output = child.wait_with_output().map_err(failed)?;
    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        return Err(format!("{}: {name}\n{stderr}", output.status));
    }
    match writer.join() {
        Ok(None | Some(Ok(()))) => {}
        _ => return Err(format!("did not read its input: {name}")),
    }
    String::from_utf8(output.stdout).map_err(|_| format!("not UTF-8: {name}"))
}

/// Reads a file. Errors have its name.
pub fn read(path: &Path) -> Result<String> {
    std::fs::read_to_string(path).map_err(|why| format!("{}: {why}", path.display()))
}

/// Writes a file, and makes its folders. Errors have its name.
pub fn write(path: &Path, contents: impl AsRef<[u8]>) -> Result {
    let folder = path.parent().unwrap_or(path);
    std::fs::create_dir_all(folder)
        .and_then(|()| std::fs::write(path, contents))
        .map_err(|why| format!("{}: {why}", path.display()))
}

/// Copies a file, and makes its folders. Errors have its name.
pub fn copy(from: &Path, to: &Path) -> Result {
    let folder = to.parent().unwrap_or(to);
    std::fs::create_dir_all(folder)
        .and_then(|()| std::fs::copy(from, to))
        .map(|_| ())
        .map_err(|why| format!("{} to {}: {why}", from.display(), to.display()))
}

/// Locks a folder, also for other runs, until the result is dropped.
pub fn lock_directory(folder: &Path) -> Result<File> {
    let lock = PathBuf::from(format!("{}.lock", folder.display()));
    write(&lock, "")?;
    let opened = File::open(&lock).and_then(|file| file.lock().map(|()| file));
    opened.map_err(|why| format!("{}: {why}", lock.display()))
}

/// Removes a folder if it is there.
pub fn remove_directory(folder: &Path) -> Result {
    match std::fs::remove_dir_all(folder) {
        Err(why) if why.kind() != std::io::ErrorKind::NotFound => {
            Err(format!("{}: {why}", folder.display()))
        }
        _ => Ok(()),
    }
}

fn format_command(command: &Command) -> String {
    let words: Vec<_> = std::iter::once(command.get_program())
        .chain(command.get_args())
        .map(|word| word.to_string_lossy())
        .collect();
    words.join(" ")
}
