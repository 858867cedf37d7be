//! Builds the producer programs that the broker tests start.
//!
//! A *sender* produces records with a client's own partitioner. A *drop-in* program produces them
//! with copartition's partitioner plugged into the client. Each program is returned as a JSON
//! object that tells the tests how to start it: see [`command_to_json`].

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use crate::clients::{Client, ClientList, DropIn, Language};
use crate::error::{Error, Failures, Result};
use crate::files::{copy, create_directory, create_symlink, remove_directory, write};
use crate::process::{capture_stdout, command_to_json, run};
use crate::workspace::Workspace;
use crate::{cli, go, java, python, tools};

/// The directory with the programs' sources, which has one subdirectory per language.
const SOURCES: &str = "tests/interop/clients";

/// Builds every client's sender, and returns one entry per partitioner setting. `all` adds the
/// clients that take minutes to build.
pub(super) fn build_senders(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
    failures: &mut Failures,
) -> Vec<Value> {
    let mut senders = Vec::new();
    for client in clients.iter().filter(|client| all || !client.slow) {
        let Some(sender) = &client.sender else { continue };
        let program = format!("{SOURCES}/{}/{}", client.language_directory(), sender.program);
        let prepared = clients.prepare_program(workspace, client, &program);
        let Some(mut command) = failures.record(prepared) else { continue };

        if client.language == Language::Go {
            // One Go program contains all clients, and its first argument selects one.
            command.arg(client.name());
        }
        for setting in &sender.settings {
            senders.push(sender_to_json(&client.name_with_setting(setting), &command, setting));
        }
    }
    senders.extend(failures.record(prepare_kcat_sender(workspace)));
    senders
}

/// Builds the Kafka Streams application whose topics the tests of `copartition scan` read.
pub(super) fn build_streams_application(
    workspace: &Workspace,
    clients: &ClientList,
) -> Result<Value> {
    let program = format!("{SOURCES}/jvm/StreamsShop.java");
    let command = clients.prepare_program(workspace, clients.newest("kafka-streams")?, &program)?;
    Ok(command_to_json(&command))
}

/// Returns the commands with which a test runs a source file of its own: `go run` with the Go
/// clients, and a Python that has FastStream. `all` adds one that has Quix Streams.
pub(super) fn prepare_runners(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
) -> Result<Vec<Value>> {
    let mut go = go::command(workspace)?;
    go.current_dir(workspace.path("examples/go")).arg("run").args(go::FAST_BUILD_OPTIONS);

    let mut runners = vec![sender_to_json("go", &go, "")];
    let frameworks: &[&str] = if all { &["faststream", "quixstreams"] } else { &["faststream"] };
    for name in frameworks {
        let interpreter = clients.newest(name)?.install_python_package(workspace)?;
        python::install_wheel(workspace, interpreter.get_program().as_ref())?;
        runners.push(sender_to_json(name, &interpreter, ""));
    }
    Ok(runners)
}

fn sender_to_json(name: &str, command: &Command, setting: &str) -> Value {
    let mut entry = command_to_json(command);
    entry["name"] = name.into();
    entry["settings"] = if setting.is_empty() { json!([]) } else { json!([setting]) };
    entry
}

/// Returns the sender for kcat, in whichever version this machine has installed.
fn prepare_kcat_sender(workspace: &Workspace) -> Result<Value> {
    tools::find_kcat()?;
    let mut command = workspace.command(tools::find_oldest_python()?);
    command.arg(workspace.path(&format!("{SOURCES}/python/produce_kcat.py")));
    Ok(sender_to_json("kcat", &command, ""))
}

/// Builds every client's drop-in program and example. The first entry is instead the reference from
/// [`build_java_reference`].
pub(super) fn build_drop_ins(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
    failures: &mut Failures,
) -> Result<Vec<Value>> {
    let mut entries = vec![build_java_reference(workspace, clients)?];

    remove_directory(&workspace.target_path("broker/node"))?;
    for client in clients.iter().filter(|client| all || !client.slow) {
        let Some(drop_in) = &client.drop_in else { continue };
        let result = match client.language {
            Language::Node => build_node_drop_in(workspace, client, drop_in),
            Language::Jvm => build_java_drop_in(workspace, client, drop_in),
            Language::Go => build_go_drop_in(workspace, clients, client, drop_in),
            _ => build_python_drop_in(workspace, client, drop_in),
        };
        let Some(commands) = failures.record(result) else { continue };

        for kind in &drop_in.kinds {
            let mut entry = commands.to_json(&client.name_with_setting(kind), drop_in.threads);
            if !kind.is_empty()
                && let Some(arguments) = entry["command"].as_array_mut()
            {
                arguments.push(kind.as_str().into());
            }
            entries.push(entry);
        }
    }

    // The C and Rust programs are not listed in `tests/clients.toml`. Both use threads.
    if let Some(commands) = failures.record(build_c_drop_in(workspace)) {
        entries.push(commands.to_json("librdkafka", true));
    }
    if let Some(commands) = failures.record(build_rust_drop_in(workspace)) {
        entries.push(commands.to_json("rdkafka", true));
    }
    Ok(entries)
}

/// Builds the programs that use the unmodified Java client: the producer that all drop-in programs
/// must match, and the consumer that reads their records.
fn build_java_reference(workspace: &Workspace, clients: &ClientList) -> Result<Value> {
    let java = clients.newest("kafka-clients")?;
    let build = |program| {
        clients.prepare_program(workspace, java, &format!("{SOURCES}/jvm/{program}.java"))
    };

    let mut entry = command_to_json(&build("AsRead")?);
    entry["name"] = format!("java@{}", java.version).into();
    entry["read"] = command_to_json(&build("ReadAll")?)["command"].take();
    entry["threads"] = false.into();
    entry["dropped_in"] = false.into();
    Ok(entry)
}

/// The two programs that use copartition's partitioner in one client.
struct DropInCommands {
    /// Starts the test program from `tests/interop/clients/`.
    program: Command,
    /// Starts the example that users see.
    example: Command,
}

impl DropInCommands {
    fn to_json(&self, name: &str, uses_threads: bool) -> Value {
        let mut entry = command_to_json(&self.program);
        entry["example"] = command_to_json(&self.example)["command"].take();
        entry["threads"] = uses_threads.into();
        entry["dropped_in"] = true.into();
        entry["name"] = name.into();
        entry
    }
}

/// Installs the staged wheel into the client's own virtual environment. The staged environment
/// cannot be used, because it has other client versions.
fn build_python_drop_in(
    workspace: &Workspace,
    client: &Client,
    drop_in: &DropIn,
) -> Result<DropInCommands> {
    let python = client.install_python_package(workspace)?;
    python::install_wheel(workspace, python.get_program().as_ref())?;

    let command_for = |script: String| -> Result<Command> {
        let mut command = client.install_python_package(workspace)?;
        command.arg(workspace.path(&script));
        Ok(command)
    };
    let name = &drop_in.program;
    Ok(DropInCommands {
        program: command_for(format!("{SOURCES}/python/drop_in_{name}.py"))?,
        example: command_for(format!("examples/python/{name}_producer.py"))?,
    })
}

/// Creates a project that looks as if npm had installed both the staged package and the client. The
/// scripts are copied into it, because Node.js resolves imports from the importing file's
/// directory.
fn build_node_drop_in(
    workspace: &Workspace,
    client: &Client,
    drop_in: &DropIn,
) -> Result<DropInCommands> {
    let project = workspace.target_path("broker/node").join(client.versioned_name());
    // Without a manifest, `copartition` would resolve to the package at the root of the checkout.
    write(&project.join("package.json"), "{}")?;

    let modules = project.join("node_modules");
    let client_package =
        client.install_npm_package(workspace)?.join("node_modules").join(&client.package);
    let our_package = workspace.staged_path("node/node_modules/copartition");
    link_package(&our_package, &modules.join("copartition"))?;
    link_package(&client_package, &modules.join(&client.package))?;

    let program = format!("drop_in_{}.mjs", drop_in.program);
    let example = format!("{}_producer.mjs", drop_in.program);
    let sources = workspace.path(&format!("{SOURCES}/node"));
    for file in ["as_read.mjs", &program] {
        copy(&sources.join(file), &project.join(file))?;
    }
    copy(&workspace.path("examples/node").join(&example), &project.join(&example))?;

    let command_for = |script: &str| -> Result<Command> {
        let mut command = workspace.command(tools::find_node()?);
        command.arg(script).current_dir(&project);
        Ok(command)
    };
    Ok(DropInCommands { program: command_for(&program)?, example: command_for(&example)? })
}

/// Creates a symbolic link to a package, and the link's parent directories.
fn link_package(package: &Path, link: &Path) -> Result {
    create_directory(link.parent().unwrap_or(link))?;
    create_symlink(package, link)
}

/// Compiles the Java programs without our jar, because they only name its class in a setting.
fn build_java_drop_in(
    workspace: &Workspace,
    client: &Client,
    drop_in: &DropIn,
) -> Result<DropInCommands> {
    let jar = java::stage(workspace)?;
    let build =
        |source: String| client.build_java_program(workspace, &workspace.path(&source), Some(&jar));
    Ok(DropInCommands {
        program: build(format!("{SOURCES}/jvm/DropIn.java"))?,
        example: build(format!("examples/java/{}Producer.java", drop_in.program))?,
    })
}

/// Builds the Go programs. The test program contains all clients, and its argument selects one.
fn build_go_drop_in(
    workspace: &Workspace,
    clients: &ClientList,
    client: &Client,
    drop_in: &DropIn,
) -> Result<DropInCommands> {
    let mut program =
        clients.prepare_program(workspace, client, &format!("{SOURCES}/go/drop_in"))?;
    program.arg(client.name());

    let example = format!("{}_producer", drop_in.program);
    let sources = workspace.path("examples/go").join(&example);
    let executable = go::build_program(workspace, &format!("broker/go/{example}"), &sources)?;
    Ok(DropInCommands { program, example: workspace.command(executable) })
}

/// Builds the C programs against the staged library and the system's librdkafka.
fn build_c_drop_in(workspace: &Workspace) -> Result<DropInCommands> {
    tools::find_program("pkg-config", "pkg-config")?;
    let output_directory = workspace.target_path("broker/c");
    let pkg_config_path = workspace.staged_path("c/lib/pkgconfig");
    let mut pkg_config = workspace.command("pkg-config");
    pkg_config.args(["--cflags", "--libs", "copartition", "rdkafka"]);
    pkg_config.env("PKG_CONFIG_PATH", &pkg_config_path);
    let flags =
        capture_stdout(&mut pkg_config).map_err(|_| Error::missing_tool("librdkafka-dev"))?;

    run(workspace
        .command("make")
        .args(["--no-print-directory", "--always-make", "-C", "examples/c"])
        .arg(format!("PKG_CONFIG_PATH={}", pkg_config_path.display()))
        .arg(format!("OUT={}", output_directory.display()))
        .arg(output_directory.join("rdkafka_producer")))?;
    run(workspace
        .command(tools::find_c_compiler()?)
        .args(["-O2", "-pthread", "-Wall", "-Wextra", "-Werror"])
        .arg(workspace.path(&format!("{SOURCES}/c/drop_in.c")))
        .args(flags.split_whitespace())
        .arg("-o")
        .arg(output_directory.join("drop_in")))?;

    let command_for = |executable: &str| {
        let mut command = workspace.command(output_directory.join(executable));
        command.env("LD_LIBRARY_PATH", workspace.staged_path("c/lib"));
        command
    };
    Ok(DropInCommands { program: command_for("drop_in"), example: command_for("rdkafka_producer") })
}

/// Builds the Rust programs, with the version of the `rdkafka` crate that the workspace pins.
fn build_rust_drop_in(workspace: &Workspace) -> Result<DropInCommands> {
    run(workspace
        .cargo()
        .args(["build", "--quiet", "--package", "copartition-rdkafka"])
        .args(["--example", "as_read", "--example", "producer"])
        .args(cli::prebuilt_librdkafka_options(workspace)?))?;

    let examples = workspace.artifact_path("examples");
    Ok(DropInCommands {
        program: workspace.command(examples.join("as_read")),
        example: workspace.command(examples.join("producer")),
    })
}
