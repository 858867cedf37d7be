use std::ffi::OsString;
use std::sync::Arc;
use std::time::Duration;

use clap::builder::NonEmptyStringValueParser;
use clap::{Args, ValueEnum};
use copartition::PartitionCount;
use copartition_analysis::Error;
use copartition_analysis::parse_unsigned;
use copartition_analysis::records::{Batch, LabelSource, RecordFilter, RecordSource, SourceInfo};
use copartition_analysis::report::shell_quote_option;
use copartition_input::{OffsetRange, Properties, TokenCommand, TopicReader, TopicRequest};

use crate::error::CliResult;
use crate::progress::Progress;
use crate::secret::redact_property;
use crate::stderr::print_note;

/// Set at each flag: a heading for all would also apply to the flags that follow.
const HELP_HEADING: &str = "Live topic";

/// A topic on a broker, with the flags of kcat and of Kafka's own tools.
#[derive(Args)]
pub(super) struct LiveTopicArgs {
    /// The topic to read, up to its current end. Read-only: joins no group, commits nothing
    #[arg(
        help_heading = HELP_HEADING,
        short = 't',
        long,
        value_name = "NAME",
        value_parser = NonEmptyStringValueParser::new()
    )]
    topic: Option<String>,
    #[command(flatten)]
    pub(super) broker: BrokerArgs,
}

/// How to read topics. Its flags need an argument, or a group of arguments, with the id `topic`.
#[derive(Args)]
pub(crate) struct BrokerArgs {
    #[command(flatten)]
    connection: ConnectionArgs,
    /// Where to start in each partition: beginning, end, an offset, -N for the last N, group:NAME for
    /// what a consumer group has not read yet, s@TIME; or where to stop: e@TIME. Times are as for --since [default: beginning]
    #[arg(
        help_heading = HELP_HEADING,
        short = 'o',
        long,
        value_name = "OFFSET",
        allow_hyphen_values = true,
        requires = "topic"
    )]
    offset: Vec<String>,
    /// Which records of transactions to read; read_committed waits 5 seconds for open transactions,
    /// and stops at the first one that stays open
    #[arg(help_heading = HELP_HEADING, long, value_enum, value_name = "LEVEL", requires = "topic")]
    isolation: Option<Isolation>,
    /// Read at most this many records, evenly from the partitions
    #[arg(help_heading = HELP_HEADING, long, value_name = "N", value_parser = parse_positive_u64, requires = "topic")]
    sample: Option<u64>,
}

/// How to connect to a cluster. Its flags need an argument with the id `topic`.
#[derive(Args)]
pub(crate) struct ConnectionArgs {
    /// The bootstrap servers, as HOST:PORT,...
    #[arg(help_heading = HELP_HEADING, short = 'b', long, value_name = "BROKERS", requires = "topic")]
    bootstrap_server: Option<String>,
    /// A property of librdkafka's or the Java client's configuration. For a password use -F: other
    /// users can see the arguments of a command
    #[arg(help_heading = HELP_HEADING, short = 'X', value_name = "NAME=VALUE", requires = "topic")]
    property: Vec<String>,
    /// A file with such properties [default: kcat's, which is $KCAT_CONFIG or ~/.config/kcat.conf]
    #[arg(help_heading = HELP_HEADING, short = 'F', long, value_name = "FILE", requires = "topic")]
    command_config: Option<OsString>,
    /// Log in with OAUTHBEARER, as Amazon MSK's IAM needs. PROGRAM may have arguments, and runs without a
    /// shell. It prints a token, a space, and the expiry in seconds or milliseconds since 1970
    #[arg(help_heading = HELP_HEADING, long, value_name = "PROGRAM", requires = "topic")]
    token_command: Option<String>,
    /// How many seconds a broker or --token-command may take to answer
    #[arg(
        help_heading = HELP_HEADING,
        long,
        value_name = "SECONDS",
        default_value = "10",
        value_parser = parse_seconds
    )]
    pub(crate) timeout: Duration,
}

/// Which records of transactions are read.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Isolation {
    #[value(name = "read_committed")]
    Committed,
    #[value(name = "read_uncommitted")]
    Uncommitted,
}

impl LiveTopicArgs {
    /// As for [`BrokerArgs::arguments`].
    pub(super) fn arguments(&self) -> Vec<String> {
        self.topic.iter().flat_map(|topic| self.broker.arguments(topic, None)).collect()
    }

    pub(super) fn is_asked(&self) -> bool {
        self.topic.is_some()
    }

    pub(super) fn topic(&self) -> Option<&str> {
        self.topic.as_deref()
    }

    /// Opens the topic and prints its partition count.
    pub(super) fn open(
        &self,
        given: Option<PartitionCount>,
        by: Option<LabelSource>,
        part: &RecordFilter,
    ) -> CliResult<Option<LiveTopic>> {
        let open = |name: &String| self.broker.open_by(name, None, given, by, part);
        self.topic.as_ref().map(open).transpose()
    }
}

impl BrokerArgs {
    pub(super) fn is_sample(&self) -> bool {
        self.sample.is_some()
    }

    /// As for [`ConnectionArgs::arguments`].
    pub(crate) fn arguments(&self, topic: &str, config: Option<&OsString>) -> Vec<String> {
        self.connection.arguments(topic, config)
    }

    /// Opens a topic and prints its partition count; `config` is a file of properties that replaces
    /// `--bootstrap-server` and `--command-config`.
    pub(crate) fn open(
        &self,
        name: &str,
        config: Option<&OsString>,
        given: Option<PartitionCount>,
        part: &RecordFilter,
    ) -> CliResult<LiveTopic> {
        self.open_by(name, config, given, None, part)
    }

    /// The same, with what records are grouped by.
    fn open_by(
        &self,
        name: &str,
        config: Option<&OsString>,
        given: Option<PartitionCount>,
        by: Option<LabelSource>,
        part: &RecordFilter,
    ) -> CliResult<LiveTopic> {
        let mut request = TopicRequest { group_by: by, ..self.request(name, config)? };
        request.offsets.check_period(part.since, part.until)?;
        request.offsets = request.offsets.with_default_start(part.since);
        let topic = TopicReader::open(request)?;
        let ignored = topic.ignored_properties();
        if !ignored.is_empty() {
            let ignored = ignored.join(", ");
            print_note(&format!("ignored properties, which librdkafka does not have: {ignored}"));
        }
        let now = topic.partition_count();
        let count = now.get();
        let partitions = if count == 1 { "partition" } else { "partitions" };
        print_note(&match given.filter(|given| *given != now) {
            Some(given) => {
                format!("{name}: {count} {partitions} now, but read as one with {}", given.get())
            }
            None => format!("{name}: {count} {partitions} now"),
        });
        if let Some(most) = self.sample {
            print_note(&format!(
                "{name}: a sample of at most {most} records, evenly from the partitions"
            ));
        }
        if let Some(hidden) = topic.info().hidden_offsets {
            print_note(&format!(
                "{name}: an open transaction hides {} of its offsets",
                hidden.count
            ));
        }
        Ok(LiveTopic::new(topic))
    }

    fn request(&self, topic: &str, config: Option<&OsString>) -> CliResult<TopicRequest> {
        let mut properties = self.connection.properties(config)?;
        if let Some(isolation) = self.isolation {
            let level = isolation.to_possible_value();
            properties.add("isolation.level", level.as_ref().map_or("", |level| level.get_name()));
        }
        Ok(TopicRequest {
            topic: topic.into(),
            properties,
            offsets: OffsetRange::parse(&self.offset)?,
            max_records: self.sample,
            group_by: None,
            timeout: self.connection.timeout,
        })
    }
}

impl ConnectionArgs {
    /// Whether to ask a cluster, if no other argument decides that.
    pub(crate) fn is_asked(&self) -> bool {
        self.bootstrap_server.is_some()
            || !self.property.is_empty()
            || self.command_config.is_some()
            || self.token_command.is_some()
    }

    /// The flags with which a command reads a topic; `config` is as for
    /// [`properties`](Self::properties).
    pub(crate) fn arguments(&self, topic: &str, config: Option<&OsString>) -> Vec<String> {
        self.flags(Some(topic), config)
    }

    /// The same without a topic.
    pub(crate) fn cluster_arguments(&self) -> Vec<String> {
        self.flags(None, None)
    }

    fn flags(&self, topic: Option<&str>, config: Option<&OsString>) -> Vec<String> {
        let ConnectionArgs { bootstrap_server, property, command_config, .. } = self;
        let server = bootstrap_server.as_deref().filter(|_| config.is_none());
        let file = config.or(command_config.as_ref()).map(|file| file.to_string_lossy());
        let token = self.token_command_for(config).map(TokenCommand::redact);
        let flags = [
            ("-b", server),
            ("-F", file.as_deref()),
            ("--token-command", token.as_deref()),
            ("-t", topic),
        ];
        let flags = flags.map(|(flag, value)| Some(shell_quote_option(flag, value?)));
        let properties =
            property.iter().map(|property| format!("-X {}", redact_property(property)));
        flags.into_iter().flatten().chain(properties).collect()
    }

    /// Reads the properties; `config` replaces `--command-config`.
    pub(crate) fn properties(&self, config: Option<&OsString>) -> CliResult<Properties> {
        let mut properties =
            read_properties(config.or(self.command_config.as_ref()), &self.property)?;
        if let Some(servers) = self.bootstrap_server.as_ref().filter(|_| config.is_none()) {
            properties.add("bootstrap.servers", servers);
        }
        if let Some(text) = self.token_command_for(config) {
            let command = Arc::new(TokenCommand::new(text, self.timeout)?);
            properties.set_token_command(Arc::clone(&command))?;
            // The first run happens here, so that its time does not count as the broker's.
            command.wait_for_valid_token(|| false).map_err(Error::new)?;
        }
        Ok(properties)
    }

    /// Of several clusters, only those get the token whose file asks for one.
    fn token_command_for(&self, config: Option<&OsString>) -> Option<&str> {
        let asks = || read_properties(config, &self.property).is_ok_and(|it| it.needs_token());
        self.token_command.as_deref().filter(|_| config.is_none() || asks())
    }
}

/// Reads the properties of the environment, of the file or else of kcat's, and of `NAME=VALUE` pairs.
pub(crate) fn read_properties<'a>(
    file: Option<&OsString>,
    pairs: impl IntoIterator<Item = &'a String>,
) -> CliResult<Properties> {
    let mut properties = of_rpk();
    if let Some(file) = file.cloned().or_else(kcat_config).filter(|file| !file.is_empty()) {
        properties.read_file(&file)?;
    }
    for pair in pairs {
        properties.add_pair(pair)?;
    }
    Ok(properties)
}

/// The file from which kcat reads its configuration.
fn kcat_config() -> Option<OsString> {
    std::env::var_os("KCAT_CONFIG").or_else(|| {
        let file = std::env::home_dir()?.join(".config/kcat.conf");
        file.exists().then(|| file.into())
    })
}

/// The environment variables with which Redpanda's `rpk` connects, as properties.
fn of_rpk() -> Properties {
    let given = |name: &str| std::env::var(name).ok().filter(|value| !value.is_empty());
    let mut properties = Properties::default();
    let Some(servers) = given("RPK_BROKERS") else { return properties };
    properties.add("bootstrap.servers", &servers);
    let files = [
        ("RPK_TLS_CA", "ssl.ca.location"),
        ("RPK_TLS_CERT", "ssl.certificate.location"),
        ("RPK_TLS_KEY", "ssl.key.location"),
    ];
    let files = files.map(|(name, property)| Some((property, given(name)?)));
    let files: Vec<_> = files.into_iter().flatten().collect();
    let has_tls = !files.is_empty() || given("RPK_TLS_ENABLED").is_some_and(|it| it == "true");
    let user = given("RPK_USER");
    let protocol = match (has_tls, user.is_some()) {
        (false, false) => "PLAINTEXT",
        (true, false) => "SSL",
        (false, true) => "SASL_PLAINTEXT",
        (true, true) => "SASL_SSL",
    };
    properties.add("security.protocol", protocol);
    files.iter().for_each(|(property, file)| properties.add(property, file));
    if let Some(user) = user {
        let mechanism = given("RPK_SASL_MECHANISM").unwrap_or("SCRAM-SHA-256".into());
        properties.add("sasl.mechanism", &mechanism);
        properties.add("sasl.username", &user);
        properties.add("sasl.password", &given("RPK_PASS").unwrap_or_default());
    }
    properties
}

/// Whether a broker is known without an argument.
pub(crate) fn has_default_broker() -> bool {
    kcat_config().is_some_and(|file| !file.is_empty())
        || of_rpk().get("bootstrap.servers").is_some()
}

/// A live topic that shows its progress.
pub(crate) struct LiveTopic {
    topic: TopicReader,
    length: u64,
    progress: Progress,
}

impl LiveTopic {
    fn new(topic: TopicReader) -> Self {
        let length = topic.remaining_offsets();
        let progress = Progress::new(topic.name(), length);
        Self { topic, length, progress }
    }

    pub(crate) fn partition_count(&self) -> PartitionCount {
        self.topic.partition_count()
    }

    /// Reads only some of the partitions from now on.
    pub(crate) fn select_partitions(&mut self, is_wanted: impl Fn(u32) -> bool) {
        self.topic.select_partitions(is_wanted);
        self.length = self.topic.remaining_offsets();
        self.progress = Progress::new(self.topic.name(), self.length);
    }
}

impl RecordSource for LiveTopic {
    fn name(&self) -> &str {
        self.topic.name()
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        let read = self.topic.read(batch)?;
        self.progress.set_position(self.length - self.topic.remaining_offsets());
        Ok(read)
    }

    fn is_compacted(&self) -> Option<bool> {
        self.topic.is_compacted()
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: Some(self.topic.partition_count()), ..self.topic.info() }
    }
}

fn parse_positive_u64(text: &str) -> Result<u64, &'static str> {
    let least = |number: &u64| *number > 0;
    parse_unsigned(text.as_bytes()).filter(least).ok_or("must be a whole number of 1 or more")
}

fn parse_seconds(text: &str) -> Result<Duration, &'static str> {
    parse_positive_u64(text).map(Duration::from_secs)
}
