//! Splits the place of a setting in a file into the name that the client sees, and its
//! surroundings: the profile, the YAML document, or the name of a file in a ConfigMap.

use super::super::client_config::ClientConfig;
use super::super::file_setting::{FileSetting, PathSegment, SettingValue, dotted};
use super::super::quotes::Quotes;
use super::super::setting::Setting;
use super::name_level::Level;
use super::programs::{self, Part, Program, label};

/// The settings of a file and then the arguments.
pub(in super::super) struct Entries {
    pub(super) all: Vec<Entry>,
    pub(super) programs: Vec<Program>,
}

#[derive(Clone)]
pub(super) struct Entry {
    /// The setting as the client's users would write it.
    text: String,
    /// Its whole name in the file, and the part of that name that is never a password.
    names: Option<[String; 2]>,
    value: SettingValue,
    is_other_file: bool,
    /// The levels in front of the name that the client sees, such as the name of a file in a ConfigMap.
    pub(super) outer: Vec<String>,
    /// The profile that it is limited to.
    pub(super) profile: Option<String>,
    /// The profiles that it activates.
    pub(super) activates: Vec<String>,
    pub(super) origin: Origin,
    pub(super) is_template: bool,
}

/// Where a program gets a setting from.
#[derive(Clone, Copy)]
pub(super) enum Origin {
    /// A file inside the given file.
    InnerFile,
    /// The given file itself, which may be a list of variables.
    File,
    /// Options at the start of the program.
    Options,
    /// An argument. If it has the whole name of a setting in the file, it replaces only that one.
    Argument { replaces: Option<usize> },
}

impl Origin {
    /// A setting replaces one with a lower rank, as in Spring Boot and .NET.
    pub(super) const fn rank(self) -> u8 {
        match self {
            Self::InnerFile => 0,
            Self::File => 1,
            Self::Options => 2,
            Self::Argument { .. } => 3,
        }
    }
}

/// The settings that limit a document of Spring Boot to a profile, in letters only.
const CONDITIONS: [&str; 3] =
    ["springconfigactivateonprofile", "springconfigactivateoncloudplatform", "springprofiles"];

impl Entries {
    pub(in super::super) fn new(file: &[FileSetting], arguments: &[String]) -> Self {
        let (programs, parts) = programs::find_programs(file);
        let documents = Documents::find(file);
        let entry = |(setting, part)| Entry::new(setting, part, &documents);
        let mut all: Vec<_> = file.iter().zip(parts).map(entry).collect();
        let arguments: Vec<_> = arguments.iter().map(|text| Entry::argument(text, &all)).collect();
        all.extend(arguments);
        Self { all, programs }
    }
}

impl Entry {
    fn new(setting: &FileSetting, part: Part, documents: &Documents<'_>) -> Self {
        let place = setting.path.as_slice();
        let is_border =
            |step: &PathSegment| step.is_into_value() || matches!(step, PathSegment::Document(_));
        let own = place.iter().rposition(is_border).map_or(0, |at| at + 1).max(part.start);
        let mut name = dotted(place.get(own..).unwrap_or_default());
        let (mut outer, mut profile) = (Vec::new(), None);
        for (at, step) in place.iter().enumerate().take(own).skip(part.start) {
            let here = place.get(..=at).unwrap_or_default();
            match (step, step.name().and_then(profile_of_file)) {
                (PathSegment::Document(number), _) => match documents.profile(here) {
                    Some(name) => profile = Some(name),
                    None if documents.is_separate(here) => outer.push(format!("document{number}")),
                    None => {}
                },
                (_, Some(name)) => profile = Some(name.into()),
                _ if step.is_into_value() => {}
                _ => outer.extend(dotted(std::slice::from_ref(step)).split('.').map(String::from)),
            }
        }
        // Quarkus writes the profile in front of a name.
        if let Some((first, rest)) = name.strip_prefix('%').and_then(|it| it.split_once('.')) {
            (profile, name) = (Some(first.into()), rest.into());
        }
        let activates = setting.value_text().filter(|_| letters(place) == "springprofilesactive");
        let activates = activates.into_iter().flat_map(|names| names.split(','));
        // A line with a quoted name is code, in which quotes are no part of the value either.
        let is_code =
            place.last().and_then(PathSegment::name).is_some_and(|it| it.starts_with(['"', '\'']));
        let public_name = dotted(place.get(..setting.public_segment_count).unwrap_or(place));
        Self {
            text: setting
                .value_text()
                .map_or(name.clone(), |value| format!("{name}={}", value.trim())),
            names: Some([setting.dotted_name(), public_name]),
            value: if is_code { SettingValue::None } else { setting.value.clone() },
            is_other_file: part.is_other_file,
            outer,
            profile,
            activates: activates.map(|name| name.trim().into()).collect(),
            origin: match place.iter().rfind(|step| step.is_into_value()) {
                _ if place.contains(&PathSegment::File) => Origin::InnerFile,
                Some(_) => Origin::Options,
                None => Origin::File,
            },
            is_template: part.is_template,
        }
    }

    fn argument(text: &str, file: &[Self]) -> Self {
        let replaced = text.split_once('=').and_then(|(name, value)| {
            let has_name =
                |entry: &Self| entry.names.as_ref().is_some_and(|[whole, _]| whole == name);
            let at = file.iter().rposition(has_name)?;
            let entry = file.get(at)?;
            let own = entry.text.split('=').next()?;
            // A name that the client itself knows is meant for all producers.
            (own != name).then(|| (at, entry.clone(), format!("{own}={value}")))
        });
        let (value, is_other_file) = (SettingValue::None, false);
        match replaced {
            Some((at, entry, text)) => {
                let origin = Origin::Argument { replaces: Some(at) };
                Self { text, value, is_other_file, origin, ..entry }
            }
            None => Self {
                text: text.into(),
                names: None,
                value,
                is_other_file,
                outer: Vec::new(),
                profile: None,
                activates: Vec::new(),
                origin: Origin::Argument { replaces: None },
                is_template: false,
            },
        }
    }

    /// Reads the setting in the words of this client.
    pub(super) fn setting(&self, client: &ClientConfig<'_>) -> Setting<'_> {
        let setting = Setting::parse(&self.text, client.client);
        let Some([whole, public]) = &self.names else { return setting };
        let quotes = Quotes::for_value(&self.value, client.client, client.has_properties());
        setting.in_file([whole, public], &self.value, quotes, self.is_other_file)
    }
}

/// What is known of the documents of a file, also of those in its values.
struct Documents<'a> {
    /// The place of each document that is limited to a profile, with that profile.
    profiles: Vec<(&'a [PathSegment], &'a str)>,
    /// The places at which a second document follows the first.
    with_several: Vec<&'a [PathSegment]>,
}

impl<'a> Documents<'a> {
    fn find(file: &'a [FileSetting]) -> Self {
        let (mut profiles, mut with_several) = (Vec::new(), Vec::new());
        for setting in file {
            let at = setting.path.iter().rposition(|step| matches!(step, PathSegment::Document(_)));
            let Some(document) = at.and_then(|at| setting.path.get(..=at)) else { continue };
            if let Some(name) =
                setting.value_text().filter(|_| CONDITIONS.contains(&&*letters(&setting.path)))
            {
                profiles.push((document, label(name)));
            }
            if let Some((PathSegment::Document(2..), outer)) = document.split_last() {
                with_several.push(outer);
            }
        }
        with_several.dedup();
        // Spring Boot merges the documents of a file.
        with_several.retain(|outer| {
            !file.iter().any(|setting| {
                let inner = setting.path.strip_prefix(*outer).and_then(|inner| inner.get(1));
                inner
                    .and_then(PathSegment::name)
                    .is_some_and(|it| it.split('.').next() == Some("spring"))
            })
        });
        Self { profiles, with_several }
    }

    fn profile(&self, document: &[PathSegment]) -> Option<String> {
        let own = self.profiles.iter().filter(|(place, _)| *place == document);
        let names: Vec<_> = own.map(|(_, name)| *name).collect();
        (!names.is_empty()).then(|| names.join(","))
    }

    /// Whether a document is one of several that do not add up to one configuration.
    fn is_separate(&self, document: &[PathSegment]) -> bool {
        document.split_last().is_some_and(|(_, outer)| self.with_several.contains(&outer))
    }
}

/// Returns a Spring setting's name in lower case without separators, so all spellings are equal.
fn letters(place: &[PathSegment]) -> String {
    let names =
        place.rsplit(|step| matches!(step, PathSegment::Document(_))).next().unwrap_or_default();
    let is_outside = |name: &&str| !name.to_ascii_lowercase().starts_with("spring");
    let names = names.iter().filter_map(PathSegment::name).skip_while(is_outside);
    names.map(|name| Level::new(name).letters).collect()
}

/// Spring Boot and .NET read such a file only with the profile in its name.
fn profile_of_file(name: &str) -> Option<&str> {
    let profile =
        name.strip_prefix("application-").or_else(|| name.strip_prefix("appsettings."))?;
    profile.rsplit_once('.').map(|(profile, _)| profile)
}
