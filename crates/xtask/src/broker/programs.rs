//! The programs that send to the broker: how each is built and started. The tests read this as
//! JSON, one object per line.

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use crate::clients::{Client, ClientList, DropIn, Failures, Language, command_to_json};
use crate::tools::{self, MISSING};
use crate::workspace::{Result, Workspace, capture_stdout, copy, remove_directory, run, write};
use crate::{cli, java, python};

const FOLDER: &str = "tests/interop/clients";

/// Installs every client that uses its own partitioner, once for each of its settings. With `all`,
/// also those that take minutes to build.
pub(super) fn senders(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
    failures: &mut Failures,
) -> Vec<Value> {
    let mut senders = Vec::new();
    for client in clients.iter().filter(|client| all || !client.slow) {
        let Some(sends) = &client.sends else { continue };
        let program = format!("{FOLDER}/{}/{}", client.folder(), sends.program);
        let Some(mut command) = failures.record(clients.start(workspace, client, &program)) else {
            continue;
        };
        if client.host == Language::Go {
            command.arg(client.name()); // One program has all of them in it.
        }
        senders.extend(sends.settings.iter().map(|it| sender(client.with(it), &command, it)));
    }
    senders.extend(failures.record(kcat(workspace)));
    senders
}

/// Builds the Kafka Streams application whose topics `scan` reads.
pub(super) fn streams(workspace: &Workspace, clients: &ClientList) -> Result<Value> {
    let program = format!("{FOLDER}/jvm/StreamsShop.java");
    Ok(command_to_json(&clients.start(workspace, clients.newest("kafka-streams")?, &program)?))
}

/// Returns the commands that run a source file with Go's clients and with FastStream.
pub(super) fn runners(workspace: &Workspace, clients: &ClientList) -> Result<Vec<Value>> {
    let mut go = tools::go_command(workspace)?;
    go.current_dir(workspace.path("examples/go")).arg("run").args(tools::QUICK_GO);
    let faststream = clients.newest("faststream")?.python(workspace)?;
    python::install_wheel(workspace, faststream.get_program().as_ref())?;
    Ok(vec![sender("go".into(), &go, ""), sender("faststream".into(), &faststream, "")])
}

fn sender(name: String, command: &Command, setting: &str) -> Value {
    let mut sender = command_to_json(command);
    sender["name"] = name.into();
    sender["settings"] = json!((!setting.is_empty()).then_some(setting).as_slice());
    sender
}

/// The version of this machine.
fn kcat(workspace: &Workspace) -> Result<Value> {
    tools::find_kcat()?;
    let mut command = workspace.command(tools::find_oldest_python()?);
    command.arg(workspace.path(&format!("{FOLDER}/python/produce_kcat.py")));
    Ok(sender("kcat".to_owned(), &command, ""))
}

/// Builds the programs and examples that use a partitioner of copartition in their client. The
/// first one is Java's own client: all others must match it, and it reads their records.
pub(super) fn drop_ins(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
    failures: &mut Failures,
) -> Result<Vec<Value>> {
    let java = clients.newest("kafka-clients")?;
    let start = |program| clients.start(workspace, java, &format!("{FOLDER}/jvm/{program}.java"));
    let mut as_read = command_to_json(&start("AsRead")?);
    as_read["name"] = format!("java@{}", java.version).into();
    as_read["read"] = command_to_json(&start("ReadAll")?)["command"].clone();
    as_read["threads"] = false.into();
    as_read["dropped_in"] = false.into();
    let mut built = vec![as_read];

    remove_directory(&workspace.target_path("broker/node"))?;
    for client in clients.iter().filter(|client| all || !client.slow) {
        let Some(drop_in) = &client.drop_in else { continue };
        let started = match client.host {
            Language::Node => of_node(workspace, client, drop_in),
            Language::Jvm => of_java(workspace, client, drop_in),
            Language::Go => of_go(workspace, clients, client, drop_in),
            _ => of_python(workspace, client, drop_in),
        };
        let Some((program, example)) = failures.record(started) else { continue };
        let started = dropped_in(&program, &example, drop_in.threads);
        built.extend(drop_in.kinds.iter().map(|kind| {
            let mut of_kind = started.clone();
            of_kind["name"] = client.with(kind).into();
            let words = of_kind.get_mut("command").and_then(Value::as_array_mut);
            if let Some(words) = words.filter(|_| !kind.is_empty()) {
                words.push(kind.as_str().into());
            }
            of_kind
        }));
    }
    for (name, started) in [("librdkafka", of_c(workspace)), ("rdkafka", of_rust(workspace))] {
        let Some((program, example)) = failures.record(started) else { continue };
        let mut started = dropped_in(&program, &example, true);
        started["name"] = name.into();
        built.push(started);
    }
    Ok(built)
}

fn dropped_in(program: &Command, example: &Command, threads: bool) -> Value {
    let mut started = command_to_json(program);
    started["example"] = command_to_json(example)["command"].take();
    started["threads"] = threads.into();
    started["dropped_in"] = true.into();
    started
}

/// A program, and the example for users.
type Programs = (Command, Command);

/// Installs the staged wheel beside the client. The staged environment has other client versions.
fn of_python(workspace: &Workspace, client: &Client, drop_in: &DropIn) -> Result<Programs> {
    python::install_wheel(workspace, client.python(workspace)?.get_program().as_ref())?;
    let start = |path: String| -> Result<Command> {
        let mut command = client.python(workspace)?;
        command.arg(workspace.path(&path));
        Ok(command)
    };
    let name = &drop_in.program;
    Ok((
        start(format!("{FOLDER}/python/drop_in_{name}.py"))?,
        start(format!("examples/python/{name}_producer.py"))?,
    ))
}

/// Makes a project with the staged package and the client's, as if npm had installed both: a module
/// searches others from its own folder.
fn of_node(workspace: &Workspace, client: &Client, drop_in: &DropIn) -> Result<Programs> {
    let project = workspace.target_path("broker/node").join(client.with(""));
    // Without it, `copartition` would mean the package at the root of the checkout.
    write(&project.join("package.json"), "{}")?;
    let modules = project.join("node_modules");
    let installed = client.packages(workspace)?.join("node_modules").join(&client.package);
    link(&workspace.staged_path("node/node_modules/copartition"), &modules.join("copartition"))?;
    link(&installed, &modules.join(&client.package))?;
    let program = format!("drop_in_{}.mjs", drop_in.program);
    let example = format!("{}_producer.mjs", drop_in.program);
    let programs = format!("{FOLDER}/node");
    for (folder, file) in
        [(&*programs, "as_read.mjs"), (&programs, &program), ("examples/node", &example)]
    {
        copy(&workspace.path(folder).join(file), &project.join(file))?;
    }
    let start = |file: &str| -> Result<Command> {
        let mut command = workspace.command(client.node(workspace)?);
        command.arg(file).current_dir(&project);
        Ok(command)
    };
    Ok((start(&program)?, start(&example)?))
}

/// Only settings name the jar, so the programs are compiled without it.
fn of_java(workspace: &Workspace, client: &Client, drop_in: &DropIn) -> Result<Programs> {
    let jar = java::stage(workspace)?;
    let start = |path: &str| client.java(workspace, &workspace.path(path), Some(&jar));
    let example = format!("examples/java/{}Producer.java", drop_in.program);
    Ok((start(&format!("{FOLDER}/jvm/DropIn.java"))?, start(&example)?))
}

/// One program has all clients in it.
fn of_go(
    workspace: &Workspace,
    clients: &ClientList,
    client: &Client,
    drop_in: &DropIn,
) -> Result<Programs> {
    let mut program = clients.start(workspace, client, &format!("{FOLDER}/go/drop_in"))?;
    program.arg(client.name());
    let example = format!("{}_producer", drop_in.program);
    let folder = workspace.path("examples/go").join(&example);
    let example = tools::go(workspace, &format!("broker/go/{example}"), &folder)?;
    Ok((program, workspace.command(example)))
}

/// With the machine's own librdkafka.
fn of_c(workspace: &Workspace) -> Result<Programs> {
    tools::find_program("pkg-config", "pkg-config")?;
    let out = workspace.target_path("broker/c");
    let pkgconfig = workspace.staged_path("c/lib/pkgconfig");
    let mut asked = workspace.command("pkg-config");
    asked.args(["--cflags", "--libs", "copartition", "rdkafka"]).env("PKG_CONFIG_PATH", &pkgconfig);
    let flags = capture_stdout(&mut asked).map_err(|_| format!("{MISSING}librdkafka-dev"))?;
    run(workspace
        .command("make")
        .args(["--no-print-directory", "--always-make", "-C", "examples/c"])
        .arg(format!("PKG_CONFIG_PATH={}", pkgconfig.display()))
        .arg(format!("OUT={}", out.display()))
        .arg(out.join("rdkafka_producer")))?;
    run(workspace
        .command(tools::find_c_compiler()?)
        .args(["-O2", "-pthread", "-Wall", "-Wextra", "-Werror"])
        .arg(workspace.path(&format!("{FOLDER}/c/drop_in.c")))
        .args(flags.split_whitespace())
        .arg("-o")
        .arg(out.join("drop_in")))?;
    let start = |program: &str| {
        let mut command = workspace.command(out.join(program));
        command.env("LD_LIBRARY_PATH", workspace.staged_path("c/lib"));
        command
    };
    Ok((start("drop_in"), start("rdkafka_producer")))
}

/// With the rdkafka that this workspace pins.
fn of_rust(workspace: &Workspace) -> Result<Programs> {
    run(workspace
        .cargo()
        .args(["build", "--quiet", "--package", "copartition-rdkafka"])
        .args(["--example", "as_read", "--example", "producer"])
        .args(cli::prebuilt_librdkafka_options(workspace)?))?;
    let built = workspace.artifact_path("examples");
    Ok((workspace.command(built.join("as_read")), workspace.command(built.join("producer"))))
}

fn link(to: &Path, at: &Path) -> Result {
    let folder = at.parent().unwrap_or(at);
    std::fs::create_dir_all(folder).map_err(|why| format!("{}: {why}", folder.display()))?;
    crate::workspace::symlink(to, at).map_err(|why| format!("{}: {why}", at.display()))
}
