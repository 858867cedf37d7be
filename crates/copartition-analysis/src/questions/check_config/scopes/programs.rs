//! The programs that a file describes: the services of Compose, and the containers and other resources
//! of Kubernetes. Any other file describes one program.

use super::super::file_setting::{FileSetting, PathSegment};

/// A program, which shares no settings with another one.
#[derive(Default)]
pub(super) struct Program {
    /// Its kind and name; empty if the file is about one program.
    pub(super) name: String,
    /// The indexes of its settings, with those of the ConfigMaps and Secrets that it uses in front.
    pub(super) settings: Vec<usize>,
    /// Whether it is a service or a container, and not only data.
    pub(super) is_service: bool,
    /// Whether it is a service with a sign of Kafka, and is not known to be a broker or the like.
    pub(super) may_be_client: bool,
    /// Whether it only shows or manages the cluster, although it has the address of a broker.
    pub(super) is_tool: bool,
}

/// What a setting is to its program.
#[derive(Clone, Copy, Default)]
pub(super) struct Part {
    /// How many steps of its place lead to the program's settings.
    pub(super) start: usize,
    /// Whether no program gets it as a setting.
    pub(super) is_template: bool,
    /// Whether it names variables that are not in this file.
    pub(super) is_other_file: bool,
}

const COMPOSE_KEYS: [&str; 6] =
    ["build", "command", "entrypoint", "env_file", "environment", "image"];
const VARIABLES: [&str; 5] = ["binaryData", "data", "env", "environment", "stringData"];
/// Parts of the names and values with which a service refers to Kafka.
const KAFKA_WORDS: [&str; 7] =
    ["9092", "bootstrap", "brokers", "kafka", "producer", "redpanda", "topic"];
/// How the names of images end that only show or manage a cluster.
const TOOLS: [&str; 5] = ["akhq", "kafdrop", "kafka-exporter", "kafka-ui", "schema-registry"];
/// How the names of images end that mostly run a server, and no producer of the user's records.
const SERVERS: &[&str] = &[
    "busybox",
    "console",
    "cp-server",
    "elasticsearch",
    "envoy",
    "grafana",
    "kafka",
    "mariadb",
    "minio",
    "mongo",
    "mysql",
    "nginx",
    "postgres",
    "prometheus",
    "rabbitmq",
    "redis",
    "redpanda",
    "traefik",
    "zookeeper",
];

/// Returns the programs of a file, and what each setting is to its program.
pub(super) fn find_programs(file: &[FileSetting]) -> (Vec<Program>, Vec<Part>) {
    let layout = Layout::read(file);
    let mut programs: Vec<(&[PathSegment], Program)> = Vec::new();
    let mut parts = Vec::new();
    for (at, setting) in file.iter().enumerate() {
        let (root, is_service) = layout.root(&setting.path);
        match programs.iter_mut().find(|(known, _)| *known == root) {
            Some((_, program)) => program.settings.push(at),
            None => programs.push((root, layout.program(root, is_service, at))),
        }
        parts.push(layout.part(&setting.path, root));
    }
    // A ConfigMap or Secret that a container uses is no program. Its settings go to the container.
    let mut used = Vec::new();
    for (setting, part) in file.iter().zip(&mut parts) {
        let Some(reference) = Reference::read(setting) else { continue };
        let target = programs.iter().find(|(root, _)| layout.is_resource(root, &reference));
        let Some((target, included)) = target.map(|(root, it)| (*root, it.settings.clone())) else {
            part.is_other_file = reference.usage == Usage::Variables;
            continue;
        };
        used.push(target);
        // A volume belongs to the pod, and so to each of its containers.
        let user = layout.root(&setting.path).0;
        let users =
            programs.iter_mut().filter(|(root, it)| it.is_service && root.starts_with(user));
        for (_, program) in users.filter(|_| reference.usage != Usage::OneValue) {
            program.settings.retain(|at| !included.contains(at));
            program.settings.splice(..0, included.iter().copied());
        }
    }
    programs.retain(|(root, _)| !used.contains(root));
    let may_use_kafka = |program: &Program| {
        let mut own = program.settings.iter().filter_map(|at| file.get(*at).zip(parts.get(*at)));
        own.any(|(setting, part)| part.is_other_file || refers_to_kafka(setting))
    };
    // Services with the same image run the same code.
    let image = |root| {
        ["image", "build"].iter().find_map(|name| FileSetting::find_value(file, root, &[name]))
    };
    let clients = programs.iter().filter(|(_, it)| it.may_be_client && may_use_kafka(it));
    let images: Vec<_> = clients.filter_map(|(root, _)| image(root)).collect();
    for (root, program) in programs.iter_mut().filter(|(_, it)| it.may_be_client) {
        program.may_be_client =
            may_use_kafka(program) || image(root).is_some_and(|it| images.contains(&it));
    }
    (programs.into_iter().map(|(_, program)| program).collect(), parts)
}

fn refers_to_kafka(setting: &FileSetting) -> bool {
    // Unrelated services often share a network called `kafka`, so that name proves nothing.
    if setting.path.iter().any(|step| step.name() == Some("networks")) {
        return false;
    }
    let texts = setting.path.iter().filter_map(PathSegment::name).chain(setting.value_text());
    texts.map(str::to_ascii_lowercase).any(|text| KAFKA_WORDS.iter().any(|it| text.contains(it)))
}

/// Returns the name of a resource or profile for a report, or `?` if it does not look like a name.
pub(super) fn label(value: &str) -> &str {
    let is_plain = |c: char| c.is_alphanumeric() || "-_.,!&| ".contains(c);
    if value.len() <= 80 && value.chars().all(is_plain) { value } else { "?" }
}

/// The structure of a file: Compose, resources of Kubernetes, or neither.
struct Layout<'a> {
    file: &'a [FileSetting],
    is_compose: bool,
    /// The place of each resource of Kubernetes, with its kind and its name.
    resources: Vec<(&'a [PathSegment], &'a str, &'a str)>,
}

impl<'a> Layout<'a> {
    fn read(file: &'a [FileSetting]) -> Self {
        let is_compose = file.iter().any(|setting| {
            let name =
                |at: usize| setting.path.get(at).and_then(PathSegment::name).unwrap_or_default();
            name(1) == "services" && COMPOSE_KEYS.contains(&name(3))
        });
        let resources = file.iter().filter_map(|setting| {
            let (last, root) = setting.path.split_last()?;
            let is_top = matches!(
                root,
                [PathSegment::Document(_)] | [PathSegment::Document(_), _, PathSegment::Item(_)]
            );
            let kind = setting.value_text().filter(|_| is_top && last.name() == Some("kind"))?;
            let name = FileSetting::find_value(file, root, &["metadata", "name"]);
            let name = name.or(FileSetting::find_value(file, root, &["apiVersion"]).map(|_| ""))?;
            Some((root, kind, name))
        });
        Self { file, is_compose, resources: resources.collect() }
    }

    fn resource(&self, place: &[PathSegment]) -> Option<&(&'a [PathSegment], &'a str, &'a str)> {
        let around = self.resources.iter().filter(|(root, ..)| place.starts_with(root));
        around.max_by_key(|(root, ..)| root.len())
    }

    fn is_resource(&self, root: &[PathSegment], reference: &Reference<'_>) -> bool {
        self.resources.iter().any(|&(own, kind, name)| {
            own == root && kind.ends_with(reference.kind) && name == reference.name
        })
    }

    /// Returns the place of a setting's program, and whether that is a service.
    fn root(&self, place: &'a [PathSegment]) -> (&'a [PathSegment], bool) {
        let outside = place.split(PathSegment::is_into_value).next().unwrap_or_default();
        let container = outside.windows(2).position(|steps| {
            matches!(steps, [list, PathSegment::Item(_)] if matches!(list.name(), Some("containers" | "initContainers")))
        });
        let is_service =
            self.is_compose && place.get(1).and_then(PathSegment::name) == Some("services");
        let service = container.map(|at| at + 2).or(is_service.then_some(3));
        match service.and_then(|length| place.get(..length)) {
            Some(root) => (root, true),
            None => (self.resource(place).map_or(&[], |(root, ..)| root), false),
        }
    }

    fn program(&self, root: &[PathSegment], is_service: bool, first: usize) -> Program {
        let own = |name| FileSetting::find_value(self.file, root, &[name]);
        let resource =
            self.resource(root).map(|(_, kind, name)| format!("{} {}", label(kind), label(name)));
        let service = match root.last().filter(|_| is_service) {
            Some(PathSegment::Item(at)) => Some(format!(
                "container {}",
                own("name").map_or(at.to_string(), |it| label(it).into())
            )),
            last => last.and_then(PathSegment::name).map(|name| format!("service {name}")),
        };
        let names: Vec<_> = resource.iter().chain(&service).map(|name| name.trim_end()).collect();
        let image = own("image").and_then(|image| image.rsplit('/').next()).unwrap_or_default();
        let image = image.split([':', '@']).next().unwrap_or_default();
        let is_server = SERVERS.iter().any(|server| image.ends_with(server));
        let mentions = |word: &str| {
            let own = self.file.iter().filter(|setting| setting.path.starts_with(root));
            let mut texts = own.flat_map(|it| {
                it.path.last().and_then(PathSegment::name).into_iter().chain(it.value_text())
            });
            texts.any(|text| text.contains(word))
        };
        // A broker's image often runs `kafka-topics --create`. Its console producer sends keys only with `parse.key`.
        let only_creates_topics =
            || mentions("create") && !["parse.key", "produce"].into_iter().any(mentions);
        let is_tool =
            TOOLS.iter().any(|tool| image.ends_with(tool)) || is_server && only_creates_topics();
        Program {
            is_tool: is_service && is_tool,
            name: names.join(", "),
            settings: vec![first],
            is_service,
            may_be_client: is_service && !is_server && !is_tool,
        }
    }

    fn part(&self, place: &[PathSegment], root: &[PathSegment]) -> Part {
        let name = |at: usize| place.get(at).and_then(PathSegment::name).unwrap_or_default();
        let first = name(root.len());
        let is_template = match root {
            [] => self.is_compose && name(1).starts_with("x-"),
            _ => ["metadata", "status"].contains(&first),
        };
        Part {
            start: root.len() + usize::from(!root.is_empty() && VARIABLES.contains(&first)),
            // The reader has put the value that `valueFrom` refers to into its variable.
            is_template: is_template || place.iter().any(|step| step.name() == Some("valueFrom")),
            is_other_file: !root.is_empty() && first == "env_file",
        }
    }
}

/// A setting with which a container uses a ConfigMap or a Secret.
struct Reference<'a> {
    kind: &'static str,
    name: &'a str,
    usage: Usage,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Usage {
    Variables,
    Files,
    OneValue,
}

impl<'a> Reference<'a> {
    fn read(setting: &'a FileSetting) -> Option<Self> {
        let [outer, last] = setting.path.last_chunk()?;
        let (kind, usage) = match (outer.name()?, last.name()?) {
            ("configMapRef", "name") => ("ConfigMap", Usage::Variables),
            ("secretRef", "name") => ("Secret", Usage::Variables),
            ("configMap", "name") => ("ConfigMap", Usage::Files),
            ("secret", "name" | "secretName") => ("Secret", Usage::Files),
            ("configMapKeyRef", "name") => ("ConfigMap", Usage::OneValue),
            ("secretKeyRef", "name") => ("Secret", Usage::OneValue),
            _ => return None,
        };
        Some(Self { kind, name: setting.value_text()?, usage })
    }
}
