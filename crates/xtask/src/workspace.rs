//! [`Workspace`], which every task uses to find paths in the checkout and to create commands.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::error::Result;
use crate::process::{capture_stdout, run};

/// The oldest glibc that released binaries support, as a suffix for cargo-zigbuild's `--target`.
/// CentOS 7 has this version.
const MIN_GLIBC_SUFFIX: &str = ".2.17";

/// The user's variables that would change a test's result. The first four force colors into output
/// that is parsed or compared. The others change Python's imports, assertions or warnings.
const IGNORED_VARIABLES: [&str; 9] = [
    "CLICOLOR_FORCE",
    "FORCE_COLOR",
    "PY_COLORS",
    "PYTHON_COLORS",
    "PYTEST_ADDOPTS",
    "PYTHONOPTIMIZE",
    "PYTHONPATH",
    "PYTHONSAFEPATH",
    "PYTHONWARNINGS",
];

/// The location of the checkout, together with the cargo profile and the target to build with.
#[derive(Clone)]
pub struct Workspace {
    root: PathBuf,
    profile: &'static str,
    /// The settings for a release build, or `None` to build for this machine.
    cross: Option<CrossCompilation>,
}

/// The settings for building for a release platform.
#[derive(Clone)]
struct CrossCompilation {
    /// The Rust target triple.
    target: String,
    /// The directory that contains cargo-zigbuild.
    zig_directory: PathBuf,
}

impl Workspace {
    /// Returns the checkout that xtask was compiled in, with the `dev` profile.
    pub fn find() -> Self {
        let crate_directory = Path::new(env!("CARGO_MANIFEST_DIR"));
        let root = crate_directory.ancestors().nth(2).unwrap_or(crate_directory);
        Self { root: root.to_path_buf(), profile: "dev", cross: None }
    }

    /// Returns a workspace with the profile of the libraries that users install from source.
    pub fn with_published_profile(&self) -> Self {
        Self { profile: "published", ..self.clone() }
    }

    /// Returns a workspace with the profile that `cargo install` uses to build the CLI.
    pub fn with_release_profile(&self) -> Self {
        Self { profile: "release", ..self.clone() }
    }

    /// Returns a workspace that builds release packages for the triple `target`.
    ///
    /// `zig_directory` contains cargo-zigbuild, which compiles C code and links.
    pub fn with_cross_target(&self, target: &str, zig_directory: &Path) -> Self {
        let cross = CrossCompilation {
            target: target.to_owned(),
            zig_directory: zig_directory.to_path_buf(),
        };
        Self { profile: "packaged", cross: Some(cross), ..self.clone() }
    }

    /// Returns the absolute form of a path that is relative to the root of the checkout.
    pub fn path(&self, relative: &str) -> PathBuf {
        self.root.join(relative)
    }

    /// Returns `target/RELATIVE`. Tasks put their build outputs and downloads in `target/`.
    pub fn target_path(&self, relative: &str) -> PathBuf {
        self.root.join("target").join(relative)
    }

    /// Returns `target/stage/RELATIVE`, where packages are [installed for tests](crate::staging).
    pub fn staged_path(&self, relative: &str) -> PathBuf {
        self.target_path("stage").join(relative)
    }

    /// Returns the path of a file that [`build`](Self::build) produces.
    pub fn artifact_path(&self, file: &str) -> PathBuf {
        let profile_directory = if self.profile == "dev" { "debug" } else { self.profile };
        let target = self.cross.as_ref().map_or("", |cross| &cross.target);
        self.target_path(target).join(profile_directory).join(file)
    }

    /// Returns the name of the cargo profile.
    pub fn profile(&self) -> &'static str {
        self.profile
    }

    /// Returns the Rust target triple that this workspace builds for.
    pub fn target_triple(&self) -> Result<String> {
        if let Some(cross) = &self.cross {
            return Ok(cross.target.clone());
        }
        let host_triple = capture_stdout(self.command("rustc").arg("--print=host-tuple"))?;
        Ok(host_triple.trim().to_owned())
    }

    /// Returns a command that runs `program` in the root of the checkout, without stdin.
    pub fn command(&self, program: impl AsRef<Path>) -> Command {
        let mut command = Command::new(program.as_ref());
        command.current_dir(&self.root).stdin(Stdio::null());

        // Python caches bytecode here, on demand, so that the checkout stays clean.
        command.env("PYTHONPYCACHEPREFIX", self.target_path("tools/pycache"));
        // Many containers set these variables. Python would then recompile even its standard
        // library at each start, and make one system call per printed line.
        command.env_remove("PYTHONDONTWRITEBYTECODE").env_remove("PYTHONUNBUFFERED");
        for variable in IGNORED_VARIABLES {
            command.env_remove(variable);
        }
        // The CLI would otherwise find the user's own broker in the settings of kcat and rpk.
        command.env("KCAT_CONFIG", "").env_remove("RPK_BROKERS");
        // Downloads keep the user's proxy, which cannot reach the servers that the tests start.
        let no_proxy = no_proxy_with_loopback();
        command.env("no_proxy", &no_proxy).env("NO_PROXY", &no_proxy);

        // `cargo run` describes the xtask package in these variables. The build script of ring
        // watches them, so with them a later plain `cargo test` would compile ring again.
        for (name, _) in std::env::vars_os() {
            let text = name.to_string_lossy();
            if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
                command.env_remove(&name);
            }
        }

        if let Some(cross) = &self.cross {
            let mut path = cross.zig_directory.clone().into_os_string();
            path.push(":");
            path.push(std::env::var_os("PATH").unwrap_or_default());
            command.env("PATH", path);
            // zig and cargo-zigbuild keep their caches in this directory.
            command.env("XDG_CACHE_HOME", self.target_path("tools/cache"));
            // rustc must not strip macOS binaries (see `.cargo/config.toml`), so the linker does.
            if cross.target.ends_with("-darwin") {
                let variable = cargo_target_variable(&cross.target, "RUSTFLAGS");
                command.env(variable, "-Clink-arg=-Wl,-S,-x");
            }
        }
        command
    }

    /// Returns a command for the cargo that started xtask. It always builds in `target/`.
    pub fn cargo(&self) -> Command {
        let cargo = std::env::var_os("CARGO").map_or_else(|| "cargo".into(), PathBuf::from);
        let mut command = self.command(cargo);
        command.env("CARGO_TARGET_DIR", self.target_path(""));
        command
    }

    /// Compiles a tool from crates.io into `target/tools/`, once, and returns a command for it.
    pub fn install_cargo_tool(&self, name: &str, version: &str) -> Result<Command> {
        let root = self.target_path(&format!("tools/{name}-{version}"));
        let install = ["install", "--locked", "--debug", name, "--version", version, "--root"];
        run(self.cargo().args(install).arg(&root))?;
        Ok(self.command(root.join("bin").join(name)))
    }

    /// Returns the environment variable, as name and value, that selects the linker which
    /// cargo-zigbuild has generated for the target. With another linker, cargo recompiles
    /// everything.
    pub fn zig_linker_variable(&self) -> Result<(String, String)> {
        let target = self.cross.as_ref().map_or("", |cross| &cross.target);
        let cache = self.target_path("tools/cache/cargo-zigbuild");
        let pattern = format!("zigcc-{target}[.-]*");
        let matches = capture_stdout(self.command("find").arg(cache).args(["-name", &pattern]))?;

        let Some(linker) = matches.lines().next() else {
            return Err(format!("cargo-zigbuild made no {pattern}").into());
        };
        Ok((cargo_target_variable(target, "LINKER"), linker.to_owned()))
    }

    /// Runs [`cargo_build`](Self::cargo_build) with additional arguments.
    pub fn build(&self, arguments: &[&str]) -> Result {
        let mut cargo = self.cargo_build();
        cargo.args(arguments);

        // musl targets link statically by default, and rustc then builds no shared libraries.
        let target = self.target_triple()?;
        if target.ends_with("-musl") {
            cargo.env(cargo_target_variable(&target, "RUSTFLAGS"), "-C target-feature=-crt-static");
        }
        run(&mut cargo)
    }

    /// Returns the command `cargo build` with this workspace's profile.
    ///
    /// When cross-compiling, the command is `cargo rustc`, which also accepts compiler options.
    pub fn cargo_build(&self) -> Command {
        let Some(CrossCompilation { target, .. }) = &self.cross else {
            let mut cargo = self.cargo();
            cargo.args(["build", "--profile", self.profile]);
            if self.profile == "dev" {
                // This lets all test builds share compiled dependencies with `cargo test`.
                cargo.arg("--package=workspace-hack");
            }
            return cargo;
        };

        // zig's linker rejects the list of exported functions that rustc writes for Windows.
        let is_windows = target.contains("-windows-");
        let mut cargo = if is_windows { self.cargo() } else { self.command("cargo-zigbuild") };
        let glibc = if target.ends_with("-linux-gnu") { MIN_GLIBC_SUFFIX } else { "" };
        cargo.env("CARGO_TARGET_DIR", self.target_path(""));
        cargo.args(["rustc", "--target", &format!("{target}{glibc}")]);
        cargo.args(["--profile", self.profile]);
        cargo
    }
}

/// Returns the user's list of hosts that bypass the proxy, extended by this machine.
fn no_proxy_with_loopback() -> String {
    let mut lists = vec!["localhost,127.0.0.1".to_owned()];
    lists.extend(["no_proxy", "NO_PROXY"].iter().filter_map(|name| std::env::var(name).ok()));
    lists.retain(|list| !list.is_empty());
    // curl and Python accept the wildcard only if it is the whole value.
    if lists.iter().any(|list| list == "*") { "*".to_owned() } else { lists.join(",") }
}

/// Returns the name of cargo's environment variable `CARGO_TARGET_<triple>_<setting>`.
pub fn cargo_target_variable(target: &str, setting: &str) -> String {
    let target = target.to_uppercase().replace('-', "_");
    format!("CARGO_TARGET_{target}_{setting}")
}
