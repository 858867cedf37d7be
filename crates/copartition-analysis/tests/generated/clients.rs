//! Generates the Markdown tables of Kafka clients in the README, `docs/clients.md` and
//! `docs/clients/`.
//!
//! The source is the core library's catalogue, [`CLIENTS`]. A *row* of the catalogue ([`Client`])
//! describes one client with one setting and a range of versions.

use copartition::{CLIENTS, Client, HashedInput, Keyed, Known, Usage, client_rows};
use copartition_analysis::{Settings, find_matching_settings};

use super::page::table;

/// What a cell of the README says if its client has a condition, which stands below the table.
const README_POINTER: &str = "see below";
/// What a cell in `docs/clients/` says if its client has a condition.
const PAGE_POINTER: &str = "see [Pitfalls](#pitfalls)";

/// The language and name of each client in the README's table.
const README_CLIENTS: [(&str, &str); 11] = [
    ("Python", "confluent-kafka"),
    ("Python", "kafka-python"),
    ("Node.js", "kafkajs"),
    ("Node.js", "confluent-kafka-javascript"),
    (".NET", "confluent-kafka-dotnet"),
    ("Go", "confluent-kafka-go"),
    ("Go", "sarama"),
    ("Go", "franz-go"),
    ("Go", "kafka-go"),
    ("Rust", "confluent-kafka-rust"),
    ("C, C++", "librdkafka"),
];

/// A page in `docs/clients/`.
struct Page {
    /// The file's name without `.md`.
    name: &'static str,
    title: &'static str,
    /// The page has the clients from this one up to the next page's first, in the order of
    /// [`CLIENTS`].
    first_client: &'static str,
}

const PAGES: [Page; 6] = [
    Page { name: "java", title: "Java", first_client: "java" },
    Page { name: "librdkafka", title: "librdkafka", first_client: "librdkafka" },
    Page { name: "go", title: "Go", first_client: "sarama" },
    Page { name: "nodejs", title: "Node.js", first_client: "kafkajs" },
    Page { name: "python", title: "Python", first_client: "kafka-python" },
    Page {
        name: "others",
        title: "Ruby, Rust, Erlang, Elixir, PHP, Lua, C#, Redpanda, Event Hubs",
        first_client: "ruby-kafka",
    },
];

/// Notes that follow a client's name in parentheses: a better-known name, its language, or the
/// condition under which its row applies.
const CLIENT_NOTES: [(&str, &str); 31] = [
    ("java", "kafka-clients"),
    ("spring-cloud-stream", "with `partitionKeyExpression`"),
    ("beam", "Apache Beam's KafkaIO"),
    ("kafka-rest", "Confluent's REST proxy"),
    ("faststream.confluent", "FastStream"),
    ("faststream.kafka", "FastStream"),
    ("confluent-kafka", "Python"),
    ("confluent-kafka-dotnet", "Confluent.Kafka"),
    ("streamiz", ".NET"),
    ("clickhouse", "the Kafka engine"),
    ("rdkafka", "Rust"),
    ("rdkafka-ruby", "Karafka, WaterDrop"),
    ("cockroachdb", "changefeeds"),
    ("beats", "Filebeat and others"),
    ("otel", "OpenTelemetry's Kafka exporter"),
    ("redpanda-connect", "Benthos, with the output `kafka`"),
    ("platformatic", "@platformatic/kafka"),
    ("confluent-kafka-rust", "the crate confluent-kafka"),
    ("kafka-rust", "Rust"),
    ("brod", "Erlang"),
    ("kafka_ex", "Elixir"),
    ("kaffe", "Elixir"),
    ("phpkafka", "longlang/phpkafka"),
    ("dekaf", "C#"),
    ("rsyslog", "omkafka"),
    ("karapace", "its REST proxy"),
    ("emqx", "its Kafka sink"),
    ("pandaproxy", "Redpanda's HTTP Proxy"),
    ("canal", "with `partitionHash`"),
    ("event-hubs", "Azure's clients for .NET, Java, JavaScript and Go"),
    ("azure-eventhub", "Python"),
];

/// Returns the table that says which popular clients match Java, and what to set if they do not.
pub(crate) fn readme_table() -> String {
    let rows = README_CLIENTS.map(|(language, name)| {
        let default = client_rows(name).unwrap().find(|row| row.usage == Usage::Default).unwrap();
        let matches = match default.partitioner().unwrap().keyed() {
            _ if matches_java(default) => format!("yes{}", since_suffix(default)),
            Keyed::Ignored(_) => "no: it ignores keys".into(),
            _ if name == "confluent-kafka-javascript" => {
                "only with a non-empty `kafkaJS` option, as in `new Kafka({ kafkaJS: { brokers } })`"
                    .into()
            }
            _ => "no".into(),
        };
        let link = format!("[{name}](docs/clients/{}.md)", page_of(name));
        let to_set = if matches_java(default) {
            java_setting_for_old_versions(default).unwrap_or_default()
        } else {
            java_setting(name)
        };
        [language.into(), link, matches, to_set + &point_to_condition(name, README_POINTER)]
    });
    let header = "| language | client | matches Java? | to match Java, set |";
    format!("\n{}\n", table(header, rows.into_iter()))
}

/// Returns the table that links to each page and lists its clients.
pub(crate) fn index_table() -> String {
    let rows = PAGES.map(|Page { name: page, title, .. }| {
        let names: Vec<String> = default_rows(page).map(|row| display_name(row.name)).collect();
        [format!("[{title}](clients/{page}.md)"), names.join(", ")]
    });
    format!("\n{}\n", table("| page | clients |", rows.into_iter()))
}

/// The header of a page's table of current defaults.
const DEFAULTS_HEADER: &str = "| client | a key | an empty key | a null key | to match Java | versions checked | tested with |";
/// The header of a page's table of settings and earlier defaults.
const OTHERS_HEADER: &str =
    "| name for `-P` | setting | versions | versions checked | a key | an empty key | a null key |";

/// Returns the path and the generated text of each page.
pub(crate) fn pages() -> impl Iterator<Item = (String, String)> {
    PAGES.into_iter().map(|page| {
        let defaults = table(DEFAULTS_HEADER, default_rows(page.name).map(default_row_cells));
        let others = table(OTHERS_HEADER, other_rows(page.name).map(other_row_cells));
        let text = format!("\n{defaults}\n## Other settings and versions\n\n{others}\n");
        (format!("docs/clients/{}.md", page.name), text)
    })
}

/// Returns the table cells for a client's current default.
fn default_row_cells(row: &Client) -> [String; 7] {
    let [key, empty_key, null_key] = describe_policies(row);
    let to_match_java = if matches_java(row) {
        let for_old_versions = java_setting_for_old_versions(row)
            .map(|setting| format!("; {setting}"))
            .unwrap_or_default();
        format!("nothing to do{}{for_old_versions}", since_suffix(row))
    } else {
        java_setting(row.name)
    };
    let to_match_java = to_match_java + &point_to_condition(row.name, PAGE_POINTER);
    let tested_with = match row.known {
        Known::Run(versions) => versions.into(),
        Known::Read { source, .. } => format!("not run, source read: {source}"),
    };

    // If a client has two version numberings, say which one the row uses.
    let numbering = row.numbering().map(|name| format!(" ({name})")).unwrap_or_default();
    let versions = checked_versions(row) + &numbering;
    [display_name(row.name), key, empty_key, null_key, to_match_java, versions, tested_with]
}

/// Returns the table cells for a setting or an earlier default.
fn other_row_cells(row: &Client) -> [String; 7] {
    let [key, empty_key, null_key] = describe_policies(row);
    let name = format!("`{}`", row.full_name());
    let setting = format!("`{}`", row.written);
    [name, setting, row.versions(), checked_versions(row), key, empty_key, null_key]
}

/// Returns the name of the page that lists `client`.
fn page_of(client: &str) -> &'static str {
    let position = |name: &str| CLIENTS.iter().position(|row| row.name == name);
    PAGES.iter().rfind(|page| position(page.first_client) <= position(client)).unwrap().name
}

/// Returns the catalogue's rows for a page, without hand-written reimplementations of partitioners.
fn page_rows(page: &str) -> impl Iterator<Item = &'static Client> {
    CLIENTS.iter().filter(move |row| row.usage != Usage::Port && page_of(row.name) == page)
}

/// Returns the current default of each client on a page.
fn default_rows(page: &str) -> impl Iterator<Item = &'static Client> {
    page_rows(page).filter(|row| row.usage == Usage::Default && row.is_current())
}

/// Returns a page's earlier defaults and settings. The settings that a binding inherits from
/// librdkafka are listed only once, for librdkafka.
fn other_rows(page: &str) -> impl Iterator<Item = &'static Client> {
    page_rows(page).filter(move |row| {
        let is_librdkafka_setting = row.partitioner.starts_with("librdkafka:");
        let is_binding = page == "librdkafka" && row.name != "librdkafka";
        let is_inherited = is_librdkafka_setting && is_binding && !row.default && row.is_current();
        (row.usage != Usage::Default || !row.is_current()) && !is_inherited
    })
}

fn checked_versions(row: &Client) -> String {
    row.checked_versions().unwrap_or_else(|| "none".into())
}

/// Returns a client's name, followed by its note from [`CLIENT_NOTES`] if it has one.
fn display_name(name: &str) -> String {
    match CLIENT_NOTES.iter().find(|(client, _)| *client == name) {
        Some((_, note)) => format!("{name} ({note})"),
        None => name.into(),
    }
}

fn matches_java(row: &Client) -> bool {
    let partitioner = row.partitioner().unwrap();
    partitioner.hashed_input() == HashedInput::Key
        && matches!(partitioner.keyed(), Keyed::Rule(rule) if rule.name() == "murmur2")
}

/// Describes the setting or the code that makes a client match Java.
fn java_setting(client: &str) -> String {
    match find_matching_settings(client, "java").unwrap() {
        Settings { client_row: Some(row), since, .. } => {
            let since = since.map_or_else(String::new, |since| format!(" ({since} and later)"));
            format!("`{}`{since}", row.written)
        }
        Settings { hook: Some(hook), .. } => format!("no setting; in code: {hook}"),
        _ => "not possible".into(),
    }
}

/// Returns what else must be true for a client to match Java in the way that its cell describes.
fn java_condition(client: &str) -> Option<&'static str> {
    match find_matching_settings(client, "java").unwrap() {
        // This is the condition of the drop-in, which the tables do not show.
        Settings { client_row: None, drop_in: Some(_), .. } => None,
        Settings { condition, .. } => condition,
    }
}

/// Returns `; POINTER` if the client has a condition, and otherwise an empty string.
fn point_to_condition(client: &str, pointer: &str) -> String {
    java_condition(client).map_or_else(String::new, |_| format!("; {pointer}"))
}

/// A condition from the catalogue, to which a table's cell points.
pub(crate) struct Condition {
    /// The page that must state the condition below its table.
    pub(crate) path: String,
    pub(crate) client: &'static str,
    pub(crate) text: &'static str,
}

/// Returns the conditions of the README's table, and those of each page's table.
pub(crate) fn conditions() -> Vec<Condition> {
    let in_readme = README_CLIENTS.map(|(_, client)| ("README.md".to_string(), client));
    let on_pages = PAGES.iter().flat_map(|page| {
        default_rows(page.name).map(|row| (format!("docs/clients/{}.md", page.name), row.name))
    });
    let to_condition =
        |(path, client)| Some(Condition { path, client, text: java_condition(client)? });
    in_readme.into_iter().chain(on_pages).filter_map(to_condition).collect()
}

/// Returns `, since VERSION` if older versions did not match Java by default, or an empty string.
fn since_suffix(default: &Client) -> String {
    let since = find_matching_settings(default.name, "java").unwrap().since;
    since.map_or_else(String::new, |since| format!(", since {since}"))
}

/// Describes how to make the versions before the current default match Java. Returns `None` if they
/// need nothing, or if no setting helps.
fn java_setting_for_old_versions(default: &Client) -> Option<String> {
    let since = find_matching_settings(default.name, "java").unwrap().since?;
    let earlier = client_rows(default.name).unwrap().find(|row| row.until == Some(since))?;
    let earlier_name = earlier.full_name();
    if !find_matching_settings(&earlier_name, "java").unwrap().possible {
        return None;
    }
    Some(format!("before {since}: {}", java_setting(&earlier_name)))
}

/// Describes how a row partitions a non-empty key, an empty key and a null key.
fn describe_policies(row: &Client) -> [String; 3] {
    let partitioner = row.partitioner().unwrap();
    let [keyed, empty_key, null_key] = [
        partitioner.keyed().to_string(),
        partitioner.empty_key().to_string(),
        partitioner.null_key().to_string(),
    ];
    let describe_policy = |policy: &str| match policy {
        policy if policy.starts_with("hashed") => "hashed".into(),
        policy => policy.replace(':', ", ").replace('_', " "),
    };
    let key = match partitioner.keyed() {
        Keyed::Rule(rule) => format!("`{}`", rule.name()),
        _ => describe_policy(&keyed),
    };
    let key = match partitioner.input_setting() {
        Some(_) => format!("{key}, by {}", describe_policy(partitioner.hashed_input().name())),
        None => key,
    };
    [key, describe_policy(&empty_key), describe_policy(&null_key)]
}
