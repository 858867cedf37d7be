//! Finds the **programs** that a file describes. Programs share no settings with each other.
//!
//! In a Docker Compose file, each service is a program. In a Kubernetes manifest, each container
//! is, and so is each other resource, except a ConfigMap or a Secret that a container uses. Any
//! other file describes a single program. A program is identified by its **root**, which is the
//! path that all its settings start with, such as `services.orders`.

use std::collections::BTreeMap;

use super::super::file_setting::{FileSetting, PathSegment, SettingIndex};
use super::super::reference::Reference;

/// A program, and the settings that it receives.
#[derive(Default)]
pub(super) struct Program {
    /// The program's kind and name, such as `service orders`. It is empty for a file that describes
    /// a single program.
    pub(super) name: String,
    /// The indexes of the program's settings in the file. The settings of the ConfigMaps and
    /// Secrets that it uses come first, so that its own settings override them.
    pub(super) setting_indexes: Vec<usize>,
    /// Whether the program is a Compose service or a container, and not just data.
    pub(super) is_service: bool,
    /// Whether this is a service that shows a sign of Kafka, and is not a known server or tool.
    pub(super) may_be_client: bool,
    /// Whether this is a service that has a broker address only to show or manage the cluster.
    pub(super) is_admin_tool: bool,
}

/// How a program uses one setting of the file.
#[derive(Clone, Copy, Default)]
pub(super) struct SettingUsage {
    /// The number of leading path segments that only locate the program's settings, such as those
    /// of `services.orders.environment`.
    pub(super) program_path_length: usize,
    /// Whether no program receives this setting, because it is a Compose template (`x-...`),
    /// Kubernetes metadata or status, or part of a `valueFrom` reference.
    pub(super) is_inert: bool,
    /// Present if the setting refers to settings that are not read.
    pub(super) reference: Option<Reference>,
}

/// The fields of a service by which a Compose file is recognized.
const COMPOSE_SERVICE_FIELDS: [&str; 7] =
    ["build", "command", "entrypoint", "env_file", "environment", "extends", "image"];

/// The top-level fields of a Compose file, by which one without its own services is recognized.
const COMPOSE_SECTIONS: [&str; 9] = [
    "configs", "include", "models", "name", "networks", "secrets", "services", "version", "volumes",
];

/// The length of a Compose service's root: the document, `services`, and the service's name.
const COMPOSE_ROOT_LENGTH: usize = 3;

/// The fields that hold the variables of a service, a container, a ConfigMap or a Secret.
const VARIABLE_FIELDS: [&str; 5] = ["binaryData", "data", "env", "environment", "stringData"];

/// Substrings of names and values which suggest that a service uses Kafka.
const KAFKA_WORDS: [&str; 7] =
    ["9092", "bootstrap", "brokers", "kafka", "producer", "redpanda", "topic"];

/// The name endings of images that only show or manage a cluster.
const ADMIN_TOOL_IMAGES: [&str; 5] =
    ["akhq", "kafdrop", "kafka-exporter", "kafka-ui", "schema-registry"];

/// The name endings of images that usually run a server, and do not produce the user's records.
const SERVER_IMAGES: &[&str] = &[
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

/// Returns the programs of a file, and one [`SettingUsage`] for each of its settings.
pub(super) fn find_programs(file: &[FileSetting]) -> (Vec<Program>, Vec<SettingUsage>) {
    let structure = FileStructure::detect(file);

    let mut programs: Vec<RootedProgram<'_>> = Vec::new();
    let mut positions = BTreeMap::new();
    let mut usages = Vec::new();
    for (index, setting) in file.iter().enumerate() {
        let (root, is_service) = structure.find_root(&setting.path);
        let position = *positions.entry(root).or_insert(programs.len());
        if let Some(known) = programs.get_mut(position) {
            known.program.setting_indexes.push(index);
        } else {
            let program = structure.new_program(root, is_service, index);
            programs.push(RootedProgram { root, program });
        }
        usages.push(structure.find_usage(setting, root));
    }

    resolve_references(&structure, &mut programs, &mut usages);
    rule_out_unrelated_services(&structure, &mut programs, &usages);
    (programs.into_iter().map(|rooted| rooted.program).collect(), usages)
}

/// Returns the settings of `file` without those that refer to a source that is not read, such as
/// `env_file` or `spring.config.import`. With them, a check cannot tell what that source could change.
pub fn without_references(file: &[FileSetting]) -> Vec<FileSetting> {
    let (_, usages) = find_programs(file);
    let own_settings = file.iter().zip(usages).filter(|(_, usage)| usage.reference.is_none());
    own_settings.map(|(setting, _)| setting.clone()).collect()
}

/// A program, and the path that all its own settings start with.
struct RootedProgram<'a> {
    root: &'a [PathSegment],
    program: Program,
}

/// Removes each referenced ConfigMap and Secret from `programs`. Its settings go to the containers
/// that import it with `envFrom` or as a volume, but a `valueFrom` reference moves nothing. If the
/// resource is not in the file, only an `envFrom` reference to it is flagged in `usages`.
fn resolve_references<'a>(
    structure: &FileStructure<'a>,
    programs: &mut Vec<RootedProgram<'a>>,
    usages: &mut [SettingUsage],
) {
    let mut referenced_roots = Vec::new();
    for (setting, usage) in structure.file.iter().zip(usages) {
        let Some(reference) = ResourceReference::parse(setting) else { continue };
        let target = structure
            .find_target(&reference)
            .and_then(|root| programs.iter().find(|rooted| rooted.root == root));
        let Some(target) = target else {
            usage.reference =
                (reference.import == Import::AllVariables).then_some(Reference::Variables);
            continue;
        };

        referenced_roots.push(target.root);
        // The file's parser has already copied a single value into the variable that refers to it.
        if reference.import == Import::SingleValue {
            continue;
        }

        // A volume is declared by the pod, so it applies to every container under that root.
        // The target imports nothing itself, so its indexes are in ascending order.
        let imported = target.program.setting_indexes.clone();
        let (referrer_root, _) = structure.find_root(&setting.path);
        for RootedProgram { root, program } in programs.iter_mut() {
            if program.is_service && root.starts_with(referrer_root) {
                program.setting_indexes.retain(|index| imported.binary_search(index).is_err());
                program.setting_indexes.splice(..0, imported.iter().copied());
            }
        }
    }
    programs.retain(|rooted| !referenced_roots.contains(&rooted.root));
}

/// Clears [`Program::may_be_client`] for each service that shows no sign of Kafka.
///
/// A service stays a possible client if it mentions Kafka, as in `depends_on: [kafka]`, if it has
/// settings in another source, or if it runs the same image, and so the same code, as such a
/// service.
fn rule_out_unrelated_services(
    FileStructure { file, index, .. }: &FileStructure<'_>,
    programs: &mut [RootedProgram<'_>],
    usages: &[SettingUsage],
) {
    let may_use_kafka = |program: &Program| {
        program.setting_indexes.iter().any(|&index| {
            usages.get(index).is_some_and(|usage| usage.reference.is_some())
                || file.get(index).is_some_and(mentions_kafka)
        })
    };
    let find_image = |root: &[PathSegment]| {
        ["image", "build"].iter().find_map(|field| index.find_value(root, &[field]))
    };

    let client_images: Vec<_> = programs
        .iter()
        .filter(|rooted| rooted.program.may_be_client && may_use_kafka(&rooted.program))
        .filter_map(|rooted| find_image(rooted.root))
        .collect();
    for RootedProgram { root, program } in programs {
        if program.may_be_client {
            program.may_be_client = may_use_kafka(program)
                || find_image(root).is_some_and(|image| client_images.contains(&image));
        }
    }
}

/// Returns whether a setting's path or value contains one of the [`KAFKA_WORDS`].
fn mentions_kafka(setting: &FileSetting) -> bool {
    // Unrelated services often share a network named `kafka`, so that name proves nothing.
    if setting.path.iter().any(|segment| segment.name() == Some("networks")) {
        return false;
    }
    let texts = setting.path.iter().filter_map(PathSegment::name).chain(setting.value_text());
    texts
        .map(str::to_ascii_lowercase)
        .any(|text| KAFKA_WORDS.iter().any(|word| text.contains(word)))
}

/// Returns the name of a resource or a profile for use in a report, or `?` if `value` is too long
/// or has unusual characters, and so may not be a name.
pub(super) fn to_safe_label(value: &str) -> &str {
    const MAX_LABEL_BYTES: usize = 80;

    let is_allowed =
        |character: char| character.is_alphanumeric() || "-_.,!&| ".contains(character);
    if value.len() <= MAX_LABEL_BYTES && value.chars().all(is_allowed) { value } else { "?" }
}

/// The overall structure of a file: Compose services, Kubernetes resources, or neither.
struct FileStructure<'a> {
    file: &'a [FileSetting],
    index: SettingIndex<'a>,
    is_compose: bool,
    /// The resources, by their roots.
    resources: BTreeMap<&'a [PathSegment], KubernetesResource<'a>>,
}

/// A Kubernetes resource, such as a Deployment or a ConfigMap.
struct KubernetesResource<'a> {
    root: &'a [PathSegment],
    kind: &'a str,
    name: &'a str,
}

impl<'a> KubernetesResource<'a> {
    /// Returns the resource whose `kind` field is `setting`, if it is such a field.
    ///
    /// A resource is an entire document, or an item of a top-level list. It must also have a
    /// `metadata.name` or an `apiVersion`.
    fn from_kind_field(setting: &'a FileSetting, index: &SettingIndex<'a>) -> Option<Self> {
        let (last, root) = setting.path.split_last()?;
        let is_top_level = matches!(
            root,
            [PathSegment::Document(_)] | [PathSegment::Document(_), _, PathSegment::Item(_)]
        );
        if !is_top_level || last.name() != Some("kind") {
            return None;
        }

        let kind = setting.value_text()?;
        let name = index.find_value(root, &["metadata", "name"]);
        if name.is_none() && index.find_value(root, &["apiVersion"]).is_none() {
            return None;
        }
        Some(Self { root, kind, name: name.unwrap_or_default() })
    }
}

impl<'a> FileStructure<'a> {
    fn detect(file: &'a [FileSetting]) -> Self {
        let has_service = file.iter().any(|setting| {
            top_level_name(&setting.path) == "services"
                && COMPOSE_SERVICE_FIELDS.contains(&name_at(&setting.path, COMPOSE_ROOT_LENGTH))
        });
        let sections = || file.iter().map(|setting| top_level_name(&setting.path));
        let is_compose = has_service
            || (sections().any(|name| name == "include")
                && sections()
                    .all(|name| COMPOSE_SECTIONS.contains(&name) || name.starts_with("x-")));
        let index = SettingIndex::new(file);
        let resources = file
            .iter()
            .filter_map(|setting| KubernetesResource::from_kind_field(setting, &index))
            .map(|resource| (resource.root, resource))
            .collect();
        Self { file, index, is_compose, resources }
    }

    /// Returns the innermost Kubernetes resource that contains `path`.
    fn find_resource(&self, path: &[PathSegment]) -> Option<&KubernetesResource<'a>> {
        (1..=path.len()).rev().find_map(|length| self.resources.get(path.get(..length)?))
    }

    /// Returns the root of the resource that `reference` names. Only the end of the kind must
    /// match, so a reference to a Secret also finds a SealedSecret.
    fn find_target(&self, reference: &ResourceReference<'_>) -> Option<&'a [PathSegment]> {
        let is_target = |resource: &&KubernetesResource<'_>| {
            resource.name == reference.name && resource.kind.ends_with(reference.kind)
        };
        self.resources.values().find(is_target).map(|resource| resource.root)
    }

    /// Returns the root of the program that contains `path`, and whether that program is a service.
    fn find_root(&self, path: &'a [PathSegment]) -> (&'a [PathSegment], bool) {
        let mut service_root_length = find_container_root_length(path);
        if service_root_length.is_none() && self.is_compose && top_level_name(path) == "services" {
            service_root_length = Some(COMPOSE_ROOT_LENGTH);
        }

        match service_root_length.and_then(|length| path.get(..length)) {
            Some(root) => (root, true),
            None => (self.find_resource(path).map_or(&[], |resource| resource.root), false),
        }
    }

    /// Creates the program at `root`, with the index of its first setting.
    fn new_program(&self, root: &[PathSegment], is_service: bool, first_index: usize) -> Program {
        let image = self.find_image_name(root);
        let is_server = SERVER_IMAGES.iter().any(|server| image.ends_with(server));
        let is_admin_tool = ADMIN_TOOL_IMAGES.iter().any(|tool| image.ends_with(tool))
            || (is_server && self.only_creates_topics(root));
        Program {
            name: self.describe_program(root, is_service),
            setting_indexes: vec![first_index],
            is_service,
            may_be_client: is_service && !is_server && !is_admin_tool,
            is_admin_tool: is_service && is_admin_tool,
        }
    }

    /// Returns a program's name in reports, such as `service orders` or `Pod shop, container app`.
    fn describe_program(&self, root: &[PathSegment], is_service: bool) -> String {
        let resource_name = self.find_resource(root).map(|resource| {
            format!("{} {}", to_safe_label(resource.kind), to_safe_label(resource.name))
        });
        let service_name = match root.last() {
            Some(PathSegment::Item(index)) if is_service => {
                match self.index.find_value(root, &["name"]) {
                    Some(name) => Some(format!("container {}", to_safe_label(name))),
                    None => Some(format!("container {index}")),
                }
            }
            Some(PathSegment::Name(name)) if is_service => Some(format!("service {name}")),
            _ => None,
        };

        let names = resource_name.iter().chain(&service_name).map(|name| name.trim_end());
        names.collect::<Vec<_>>().join(", ")
    }

    /// Returns the image of the program at `root` without its registry, tag and digest: `kafka` for
    /// `apache/kafka:4`. The name is empty if the program has no image.
    fn find_image_name(&self, root: &[PathSegment]) -> &'a str {
        let image = self.index.find_value(root, &["image"]).unwrap_or_default();
        let name_and_tag = image.rsplit('/').next().unwrap_or_default();
        name_and_tag.split([':', '@']).next().unwrap_or_default()
    }

    /// Returns whether the program at `root` seems to create topics without producing records.
    ///
    /// A broker's image is often used to run `kafka-topics --create`. It can also run the console
    /// producer, which sends keys only with `parse.key`.
    fn only_creates_topics(&self, root: &[PathSegment]) -> bool {
        let mentions = |word: &str| {
            self.index.under(root).any(|setting| {
                let name = setting.path.last().and_then(PathSegment::name);
                name.into_iter().chain(setting.value_text()).any(|text| text.contains(word))
            })
        };
        mentions("create") && !mentions("parse.key") && !mentions("produce")
    }

    /// Returns how the program at `root` uses `setting`.
    fn find_usage(&self, setting: &FileSetting, root: &[PathSegment]) -> SettingUsage {
        let path = setting.path.as_slice();
        let import = Reference::is_import(setting).then_some(Reference::Import);
        // The file's parser has already copied the value that `valueFrom` names into its variable.
        let is_value_reference = path.iter().any(|segment| segment.name() == Some("valueFrom"));
        if root.is_empty() {
            let is_template = self.is_compose && top_level_name(path).starts_with("x-");
            let is_include = self.is_compose && top_level_name(path) == "include";
            return SettingUsage {
                program_path_length: 0,
                is_inert: is_template || is_value_reference,
                reference: if is_include { Some(Reference::Include) } else { import },
            };
        }

        let field = name_at(path, root.len());
        SettingUsage {
            program_path_length: root.len() + usize::from(VARIABLE_FIELDS.contains(&field)),
            is_inert: ["metadata", "status"].contains(&field) || is_value_reference,
            reference: match field {
                "env_file" => Some(Reference::Variables),
                "extends" if self.is_compose => Some(Reference::Extends),
                _ => import,
            },
        }
    }
}

/// Returns the name of the segment at `index`, or `""` if there is no such name.
fn name_at(path: &[PathSegment], index: usize) -> &str {
    path.get(index).and_then(PathSegment::name).unwrap_or_default()
}

/// Returns the name of the segment that follows the document.
fn top_level_name(path: &[PathSegment]) -> &str {
    name_at(path, 1)
}

/// If `path` leads into a Kubernetes container, returns the length of the container's root, which
/// ends with the list of containers and the container's index. Embedded files are not searched.
fn find_container_root_length(path: &[PathSegment]) -> Option<usize> {
    let outer_path = path.split(PathSegment::enters_value).next().unwrap_or_default();
    let list_index = outer_path.windows(2).position(|pair| match pair {
        [list, PathSegment::Item(_)] => {
            matches!(list.name(), Some("containers" | "initContainers"))
        }
        _ => false,
    })?;
    Some(list_index + 2)
}

/// A setting through which a container uses a ConfigMap or a Secret.
struct ResourceReference<'a> {
    kind: &'static str,
    name: &'a str,
    import: Import,
}

/// What a container takes from a ConfigMap or a Secret.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Import {
    /// All entries as environment variables, with `envFrom`.
    AllVariables,
    /// The entries as files, in a volume.
    Files,
    /// One entry as the value of a variable, with `valueFrom`.
    SingleValue,
}

impl<'a> ResourceReference<'a> {
    /// Returns the reference if `setting` is one, such as `configMapRef.name`.
    fn parse(setting: &'a FileSetting) -> Option<Self> {
        let [parent, last] = setting.path.last_chunk()?;
        let (kind, import) = match (parent.name()?, last.name()?) {
            ("configMapRef", "name") => ("ConfigMap", Import::AllVariables),
            ("secretRef", "name") => ("Secret", Import::AllVariables),
            ("configMap", "name") => ("ConfigMap", Import::Files),
            ("secret", "name" | "secretName") => ("Secret", Import::Files),
            ("configMapKeyRef", "name") => ("ConfigMap", Import::SingleValue),
            ("secretKeyRef", "name") => ("Secret", Import::SingleValue),
            _ => return None,
        };
        Some(Self { kind, name: setting.value_text()?, import })
    }
}
