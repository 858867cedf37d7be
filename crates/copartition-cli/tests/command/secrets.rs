//! Tests that no password, and no key under `--redact`, reaches stdout, stderr or an HTML page.
//!
//! Every secret in these tests contains [`MARKER`]. A test builds many command lines, runs them,
//! and searches all output for the marker. The commands and their flags are taken from the clap
//! parser, so a new command is tested without a change here, unless it requires an argument for
//! which `required_arguments` has no value.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;

use clap::{Arg, ArgAction, Command as Parser};

use crate::{scratch_dir, transcript};

/// The letters that every secret contains. They are too many to occur by chance, even in
/// hexadecimal.
const MARKER: &str = "zqxjv";
const MARKER_HEX: &str = "7a71786a76";
const SECRET_KEY: &str = "zqxjv7@example.org";

/// The arguments of one run of the CLI. The word `PAGE` stands for a new HTML file.
type CommandLine = Vec<String>;

#[test]
fn redact_hides_keys_in_every_command_and_output_format() {
    let directory = scratch_dir("secrets-keys");
    let files = record_files();
    for (name, text) in &files {
        fs::write(directory.join(name), text).unwrap();
    }
    let malformed_files: Vec<&str> = files.iter().skip(2).map(|(name, _)| *name).collect();

    let mut runs = Vec::new();
    let mut command_count = 0;
    for command in copartition_cli::parser().get_subcommands() {
        if has_flag(command, "redact") {
            command_count += 1;
            runs.extend(redacted_runs(command, &malformed_files));
        } else {
            let takes_keys = has_positional(command, "KEY") || has_positional(command, "TEXT");
            assert!(
                !takes_files(command) && !takes_keys,
                "{command} reads keys, and needs --redact"
            );
        }
    }
    assert!(
        command_count >= 14 && runs.len() > 300,
        "{command_count} commands, {} runs",
        runs.len()
    );

    let completed = assert_no_leak(&directory, &runs);
    assert!(completed > 80, "only {completed} runs ended without an error");
}

/// Returns command lines that run `command` with `--redact` on secret keys. They cover each output
/// format, and errors that could quote a key.
fn redacted_runs(command: &Parser, malformed_files: &[&str]) -> Vec<CommandLine> {
    let mut runs = Vec::new();
    // A run is left out if the command lacks one of its flags.
    let mut add_run = |input: &str, flags: &[&str]| {
        let is_supported =
            |word: &&str| word.strip_prefix("--").is_none_or(|flag| has_flag(command, flag));
        if flags.iter().all(is_supported) {
            let required = required_arguments(command, input);
            runs.push([required, to_strings(&["--redact"]), to_strings(flags)].concat());
        }
    };
    let valid_inputs: &[&str] =
        if takes_files(command) { &["good.ndjson", "no-header.csv"] } else { &[SECRET_KEY] };

    for flags in output_flags(command) {
        let flags: Vec<_> = flags.iter().map(String::as_str).collect();
        for input in valid_inputs {
            add_run(input, &flags);
        }
        // These labels contain the key.
        add_run("good.ndjson", &[&["--by", "field:email"], &*flags].concat());
        add_run("good.ndjson", &[&["--by", "header:user"], &*flags].concat());
    }

    if takes_files(command) {
        for file in malformed_files {
            add_run(file, &[]);
        }
    }

    // These flags make the CLI read a key as something else, or take the key as their own value.
    for input in valid_inputs {
        for flag in ["--key-format", "--as"] {
            add_run(input, &[flag, "int"]);
        }
        for flag in ["--partition-field", "--weight-field", "--timestamp-field", "--entity"] {
            add_run(input, &[flag, "email"]);
        }
        add_run(input, &["--null-token", SECRET_KEY, "--html", "PAGE"]);
        add_run(input, &["--format", SECRET_KEY]);
    }
    runs
}

/// Data can pass for a field name: in the first row of a CSV file without a header, and in a JSON
/// object that is used as a map.
#[test]
fn choose_key_with_redact_hides_field_names_that_are_data() {
    let directory = scratch_dir("secrets-names");
    // The marker, followed by `aa`, `ab`, `ac` and so on.
    let secret = |index: u8| {
        format!("{MARKER}{}{}", char::from(b'a' + index / 26), char::from(b'a' + index % 26))
    };
    let lines = |count: u8, line: &dyn Fn(u8) -> String| (0..count).map(line).collect::<String>();
    let region_row =
        |index| format!("{},{}\n", secret(index), if index == 0 { "EU" } else { "US" });
    let unique_row = |index| format!("{0},a{0}\n", secret(index));
    let map_row = |index| {
        format!("{{\"order\": {index}, \"{}\": {{\"partition\": 3}}}}\n", secret(index % 5))
    };
    let files = [
        ("a.csv", lines(3, &region_row)),
        ("b.csv", lines(60, &unique_row)),
        ("a.ndjson", lines(2, &map_row)),
        ("b.ndjson", lines(60, &map_row)),
    ];
    let runs = files.map(|(name, text)| {
        fs::write(directory.join(name), text).unwrap();
        to_strings(&["choose-key", name, "--redact"])
    });
    assert_eq!(assert_no_leak(&directory, &runs), runs.len());

    // A real field name stays visible.
    let mut command = transcript::isolated_command(env!("CARGO_BIN_EXE_copartition"));
    command.args(runs.last().unwrap()).current_dir(&directory);
    let printed = transcript::format(&transcript::run(&mut command, ""));
    assert!(printed.contains("\norder "), "{printed}");
}

#[test]
fn password_in_place_of_a_name_or_file_is_rejected_without_being_shown() {
    let runs = [
        "check-config PAIR",
        "check-config java -F PAIR",
        "check-config java --like PAIR",
        "settings PAIR",
        "where a -n 3 -P PAIR",
        "split-keys PAIR",
    ];
    let pair = format!("sasl.password={MARKER}");
    let runs = runs.map(|run| run.split(' ').map(|word| word.replace("PAIR", &pair)).collect());
    assert_eq!(assert_no_leak(&scratch_dir("secrets-misplaced"), &runs), 0);
}

#[test]
fn no_error_shows_a_password_after_a_stray_space() {
    let directory = scratch_dir("secrets-detached");
    fs::write(directory.join("keys.csv"), "key,partition\na,0\n").unwrap();
    let server = start_rejecting_server();
    let split = |line: &str| -> CommandLine {
        let line = line.replace("MARK", MARKER).replace("SERVER", &server);
        line.split(' ').map(String::from).collect()
    };

    let mut runs = Vec::from(
        [
            "scan -Xsasl.password= MARK",
            "scan -X sasl.password MARK",
            "scan -X sasl.password=a MARK",
            "scan --token-command echo MARK",
            "find -X sasl.password = MARK",
            "where sasl.password= MARK",
            "check-config java sasl.password= --MARK",
            // Here the password is parsed as a topic or a file.
            "identify -b SERVER --timeout 1 -X sasl.password= MARK",
            "compare -b SERVER --timeout 1 -t a -Xsasl.password= MARK",
            "verify keys.csv -n 3 --schema-registry http://SERVER -X basic.auth.user.info= MARK",
        ]
        .map(split),
    );
    for command in copartition_cli::parser().get_subcommands() {
        for flags in ["-X sasl.password= MARK", "-X sasl.password= --MARK"] {
            runs.push([required_arguments(command, "keys.csv"), split(flags)].concat());
        }
    }
    assert_eq!(assert_no_leak(&directory, &runs), 0);
}

#[test]
fn no_command_shows_a_password() {
    let directory = scratch_dir("secrets-passwords");
    let files = configuration_files();
    for (name, text) in &files {
        fs::write(directory.join(name), text).unwrap();
    }
    fs::write(directory.join("keys.csv"), "key,partition\na,0\n").unwrap();
    let file_names: Vec<&str> = files.iter().map(|(name, _)| *name).collect();
    let server = start_rejecting_server();

    let mut runs = Vec::new();
    for command in copartition_cli::parser().get_subcommands() {
        runs.extend(password_flag_runs(command, &server));
        if has_positional(command, "SETTING") {
            runs.extend(password_setting_runs(command, &file_names));
        }
    }

    let completed = assert_no_leak(&directory, &runs);
    assert!(completed > 60, "only {completed} of {} runs ended without an error", runs.len());
}

/// Returns command lines that pass a password to `command` as a stray argument, for a Schema
/// Registry and for a broker. `server` is the address that stands in for both servers.
fn password_flag_runs(command: &Parser, server: &str) -> Vec<CommandLine> {
    let password = format!("sasl.password={MARKER}");
    let input = if has_positional(command, "KEY") { "a" } else { "keys.csv" };
    let mut runs = Vec::new();
    let mut add_run = |flags: &[&str]| {
        runs.push([required_arguments(command, input), to_strings(flags)].concat())
    };

    // Most commands do not accept these arguments, and print a usage error about them.
    add_run(&["-X", &password]);
    if command.get_positionals().all(|arg| !matches!(arg.get_action(), ArgAction::Append)) {
        add_run(&["more", &password]);
        add_run(&[&password, &password]);
    }

    if has_flag(command, "schema-registry") {
        let url = format!("http://{server}");
        let url_with_password = format!("http://me:{MARKER}@{server}");
        let credentials = format!("basic.auth.user.info=me:{MARKER}");
        let page: &[&str] = if has_flag(command, "html") { &["--html", "PAGE"] } else { &[] };
        add_run(&[&["--schema-registry", &url_with_password], page].concat());
        add_run(&[&["--schema-registry", &url, "-X", &credentials], page].concat());
        add_run(&[&["--schema-registry", &url, "-F", "base64.properties"], page].concat());
    }

    // Only the commands that connect to a broker have `--timeout`.
    if has_flag(command, "timeout") {
        let mut run = required_arguments(command, "");
        if has_flag(command, "topic") && !run.iter().any(|word| word == "--topic") {
            run.extend(to_strings(&["-t", "orders"]));
        }
        run.extend(to_strings(&["-b", server, "--timeout", "1"]));
        run.extend(to_strings(&["-X", &password, "-F", "base64.properties"]));
        runs.push(run);
    }
    runs
}

/// Returns command lines that pass passwords to `check-config`, in each of `files` and as
/// arguments.
fn password_setting_runs(command: &Parser, files: &[&str]) -> Vec<CommandLine> {
    // JSON has the name of every setting, and a page has the command line, so each input is run
    // with both. The other output formats take turns.
    let most_revealing = to_strings(&["--format", "json", "--html", "PAGE"]);
    let rotating = output_flags(command);
    let inputs = files.iter().map(|file| to_strings(&["-F", file])).chain(setting_arguments());

    let mut runs = Vec::new();
    for (index, input) in inputs.enumerate() {
        for flags in [&most_revealing, &rotating[index % rotating.len()]] {
            runs.push([required_arguments(command, ""), input.clone(), flags.clone()].concat());
        }
    }
    runs
}

/// Returns the names and contents of files with secret keys. The first two files are well-formed,
/// and the others are malformed.
fn record_files() -> Vec<(&'static str, String)> {
    // Key number 0 is in every second row, which makes it a hot key.
    let rows = |format_row: &dyn Fn(String, usize) -> String| {
        (0..120)
            .map(|index| {
                let key = format!("{MARKER}{}@example.org", index % 30 * (index % 2));
                format_row(key, index % 7) + "\n"
            })
            .collect::<String>()
    };
    let json = rows(&|key, partition| {
        format!(
            r#"{{"key": "{key}", "partition": {partition}, "email": "{key}", "headers": ["user", "{key}"], "seen": {{"{key}": 1}}}}"#
        )
    });
    let csv = format!("key,partition\n{}", rows(&|key, partition| format!("{key},{partition}")));
    vec![
        ("good.ndjson", json.clone()),
        ("no-header.csv", rows(&|key, partition| format!("{key},{partition}"))),
        ("broken.ndjson", format!("{json}{{\"key\": {SECRET_KEY}}}\n")),
        ("text.ndjson", format!("{json}{SECRET_KEY}\n")),
        ("no-key.ndjson", format!("{{\"{SECRET_KEY}\": 1, \"b\": 2}}\n")),
        (
            "time.ndjson",
            format!("{{\"key\": \"a\", \"partition\": 0, \"timestamp\": \"{SECRET_KEY}\"}}\n"),
        ),
        ("swapped.csv", format!("{csv}3,{SECRET_KEY}\n")),
        ("cut.csv", format!("{csv}\"{SECRET_KEY}")),
        ("columns.csv", rows(&|key, _| format!("{key},{key},{key}"))),
        (
            "unknown.txt",
            rows(&|key, partition| format!("{MARKER} partition={partition} key={key} value={key}")),
        ),
        (
            "boxed.txt",
            format!("+---+---+\n|key|partition|\n+---+---+\n|{SECRET_KEY}|1|\n|{SECRET_KEY}\n"),
        ),
        (
            "console.txt",
            format!(
                "Partition:1\tNO_HEADERS\t{SECRET_KEY}\tv\nPartition:1\t{SECRET_KEY}\t{SECRET_KEY}\tv\n"
            ),
        ),
        ("dump.txt", format!("Dumping a-0/0.log\nLog starting offset: 0\n{SECRET_KEY}\n")),
    ]
}

/// Returns the names and contents of configuration files with passwords, in every supported syntax
/// and in various positions. The last files are malformed.
fn configuration_files() -> Vec<(&'static str, String)> {
    let files = [
        (
            "plain.properties",
            "sasl.password=MARK\nsasl.jaas.config=a required \\\n  password=\"MARK=\";\n",
        ),
        ("base64.properties", "ssl.key.pem=-----BEGIN\nMARKAB=\nMARKA==\n"),
        ("a.env", "KAFKA_PASSWORD=MARK\nKEY=a\nMARKAB=\n"),
        (
            "a.json",
            r#"{"password": "MARK=", "args": ["MARK=", "MARK=a"], "inner": "{\"MARK\": \"broker\"}"}"#,
        ),
        ("a.toml", "[sinks.a]\nsasl.password = 'MARK'\nargs = ['MARK=']\n"),
        ("a.ini", "[a]\nsasl.password = MARK\nkey = a\n  MARK=\nMARKAB=\nMARK\nmy MARK = 1\n"),
        ("url.yml", "'https://u:MARK@h': {brokers: a, acks: 1}\n'amqp://MARK@h': {brokers: b}\n"),
        ("url.toml", "['u:MARK@h']\npartitioner = 'murmur2'\n"),
        ("url.ini", "[https://u:a.MARK@h]\npartitioner = murmur2\n"),
        ("braces.yml", "sasl:\n  password: {MARK}\n  token: [MARK=]\n"),
        (
            "list.yml",
            "services:\n  a:\n    command: [--password, MARK=, --token, MARK-partitioner=, -pMARK=a]\n",
        ),
        (
            "line.yml",
            "services:\n  a:\n    command: run --brokers a --password MARK-partitioner= MARK=a\n",
        ),
        (
            "jvm.yml",
            "env:\n- name: JAVA_OPTS\n  value: -Dbootstrap.servers=a -Dpassword=MARK MARK=\n",
        ),
        ("spring.yml", "env:\n  SPRING_APPLICATION_JSON: '{\"password\": MARK'\n"),
        ("map.yml", "data:\n  a.properties: |\n    password=MARK\n    MARKAB=\n"),
        // The base64 value decodes to two lines, `broker=a` and `zqxjv=a`.
        (
            "secret.yml",
            "kind: Secret\nmetadata: {name: a}\ndata:\n  a.properties: YnJva2VyPWEKenF4anY9YQ==\n",
        ),
        ("quoted.properties", "partitioner.class=\"MARK\"\npartitioner=MARK\n"),
        ("bad.properties", "a=1\nMARK\n"),
        ("bad.json", "{\"password\": MARK}"),
        ("bad.yml", "password: MARK: a\n"),
        ("alias.yml", "password: *MARK\n"),
        ("tag.yml", "password: !MARK!a b\n"),
        ("bad.toml", "password = MARK\n"),
        ("escape.toml", "password = \"\\MARK\"\n"),
        ("bad.ini", "[a]\n= MARK\n[MARK\n"),
    ];
    files.map(|(name, text)| (name, text.replace("MARK", MARKER))).into()
}

/// Returns settings with passwords as they may be typed on the command line, including mistakes
/// such as a stray space or a missing `=`.
fn setting_arguments() -> Vec<Vec<String>> {
    let settings: [&[&str]; 9] = [
        &["sasl.password=MARK"],
        &["sasl.password=", "MARK"],
        &["sasl.password MARK="],
        &["export PASSWORD=MARK"],
        &["=MARK"],
        &["MARKAB="],
        &["{\"sasl.password\": \"MARK\"}"],
        &["<sasl_password>MARK</sasl_password>"],
        &["my partitioner's password: MARK"],
    ];
    settings.map(|words| words.iter().map(|word| word.replace("MARK", MARKER)).collect()).into()
}

/// What one run of the CLI did.
struct RunOutcome {
    /// Whether the exit status was 2.
    is_error: bool,
    /// The command line and the first line of its output that contains the marker.
    leak: Option<String>,
}

/// Runs every command line in `directory`, and fails if any output contains the marker.
///
/// Returns how many runs ended without an error. Callers check that number, because a test would
/// also pass if all its runs failed early.
fn assert_no_leak(directory: &Path, runs: &[CommandLine]) -> usize {
    const THREADS: usize = 4;

    let numbered_runs: Vec<_> = runs.iter().enumerate().collect();
    let run_chunk = |chunk: &[(usize, &CommandLine)]| -> Vec<RunOutcome> {
        chunk.iter().map(|(index, run)| run_and_find_leak(directory, *index, run)).collect()
    };
    let outcomes: Vec<RunOutcome> = std::thread::scope(|scope| {
        let chunks = numbered_runs.chunks(runs.len().div_ceil(THREADS));
        let threads: Vec<_> = chunks.map(|chunk| scope.spawn(|| run_chunk(chunk))).collect();
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    });

    let leaks: Vec<_> = outcomes.iter().filter_map(|outcome| outcome.leak.as_deref()).collect();
    assert!(leaks.is_empty(), "{} runs show a secret:\n{}", leaks.len(), leaks.join("\n"));
    outcomes.iter().filter(|outcome| !outcome.is_error).count()
}

/// Runs the CLI once, and searches its stdout, stderr and page for the marker. `index` makes the
/// name of the page unique.
fn run_and_find_leak(directory: &Path, index: usize, arguments: &[String]) -> RunOutcome {
    let page = format!("{index}.html");
    let mut command = Command::new(env!("CARGO_BIN_EXE_copartition"));
    command.args(arguments.iter().map(|word| if word == "PAGE" { &page } else { word }));
    // An empty environment keeps the CLI from using a broker or registry that the user configured.
    command.current_dir(directory).env_clear().env("HOME", directory);
    let output = transcript::run(&mut command, "");

    let html = fs::read_to_string(directory.join(page)).unwrap_or_default();
    let all_output = transcript::format(&output) + &html;
    let leak = all_output
        .lines()
        .find(|line| line.contains(MARKER) || line.contains(MARKER_HEX))
        .map(|line| format!("copartition {}\n    {line:.300}", arguments.join(" ")));
    RunOutcome { is_error: output.status.code() == Some(2), leak }
}

/// Returns the command's name and the arguments that it needs to run. `input` is the key or the
/// file. If it is empty, the command gets no file, and a harmless key if it needs one.
fn required_arguments(command: &Parser, input: &str) -> CommandLine {
    let mut arguments = to_strings(&[command.get_name()]);
    for arg in command.get_positionals() {
        arguments.extend(to_strings(&match value_name(arg) {
            "FILE" | "INPUT" | "TEXT" if input.is_empty() => vec![],
            "KEY" if input.is_empty() => vec!["a"],
            "FILE" | "KEY" | "TEXT" => vec![input],
            "INPUT" => vec![input, input],
            "CLIENT" | "NAME" => vec!["java"],
            "SHELL" => vec!["bash"],
            _ => {
                assert!(!arg.is_required_set(), "{command}: this test needs a value for {arg}");
                vec![]
            }
        }));
    }
    for arg in command.get_arguments() {
        arguments.extend(to_strings(match arg.get_long() {
            Some("partitions") => &["-n", "12"],
            Some("to") => &["--to", "24"],
            Some("topic") if arg.is_required_set() => &["--topic", "orders"],
            Some(_) if arg.is_required_set() => {
                panic!("{command}: this test needs a value for {arg}")
            }
            _ => &[],
        }));
    }
    arguments
}

/// Returns one list of flags for each value of the command's `--format`, and a last list with
/// `--details` and `--html`, as far as the command has them.
fn output_flags(command: &Parser) -> Vec<Vec<String>> {
    let format = command.get_arguments().find(|arg| arg.get_long() == Some("format"));
    let names = format.map(Arg::get_possible_values).unwrap_or_default();
    let mut lists: Vec<_> =
        names.iter().map(|name| to_strings(&["--format", name.get_name()])).collect();

    let mut verbose = Vec::new();
    if has_flag(command, "details") {
        verbose.push("--details");
    }
    if has_flag(command, "html") {
        verbose.extend(["--html", "PAGE"]);
    }
    lists.push(to_strings(&verbose));
    lists
}

fn has_flag(command: &Parser, flag: &str) -> bool {
    command.get_arguments().any(|arg| arg.get_long() == Some(flag))
}

/// Returns whether the command has a positional argument that its help calls `name`.
fn has_positional(command: &Parser, name: &str) -> bool {
    command.get_positionals().any(|arg| value_name(arg) == name)
}

fn takes_files(command: &Parser) -> bool {
    has_positional(command, "FILE") || has_positional(command, "INPUT")
}

fn value_name(arg: &Arg) -> &str {
    arg.get_value_names().and_then(<[_]>::first).map_or("", |name| name.as_str())
}

fn to_strings(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| word.to_string()).collect()
}

/// Starts a local server that responds to everything with HTTP 401, and returns its address. The
/// server runs until the test process exits.
fn start_rejecting_server() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let _ = stream.read(&mut [0; 4096]);
            let _ = stream.write_all(b"HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\n\r\n");
        }
    });
    address
}
