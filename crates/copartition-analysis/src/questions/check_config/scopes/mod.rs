//! Groups settings by the producers that they reach.
//!
//! A producer is found in three steps. A file describes one or more programs, such as the services of
//! Compose. A program runs with one of its profiles, or with none. It then has one or more blocks of
//! settings, such as bindings or sections, each of which is for a producer or for another role.

mod blocks;
mod entry;
mod name_level;
mod programs;
mod role;

use copartition::Error;

use self::blocks::{Blocks, Signs};
pub(super) use self::entry::Entries;
use self::entry::{Entry, Origin};
use self::programs::Program;
pub(super) use self::role::Role;
use super::client_config::ClientConfig;
use super::setting::Setting;

/// Each producer is checked with all settings that reach it, so their number bounds the time.
const MOST_PRODUCERS: usize = 200;

/// The settings of a file and of the arguments, grouped.
pub(super) struct Scopes<'a> {
    /// All settings in the given order, each with its role.
    pub(super) settings: Vec<(Setting<'a>, Role)>,
    /// At least one producer.
    pub(super) producers: Vec<Producer>,
    /// The services that are known servers, only consume, or have no sign of Kafka.
    pub(super) other_services: Vec<String>,
}

/// One producer.
pub(super) struct Producer {
    /// Its program, profile and block in words.
    pub(super) name: String,
    /// The indexes of the relevant settings that reach it. A later one replaces an earlier one.
    pub(super) settings: Vec<usize>,
    /// Those of them that may be for something else than Kafka.
    pub(super) doubtful: Vec<usize>,
}

impl<'a> Scopes<'a> {
    /// Groups the entries. `client` only gives the client's name and version.
    pub(super) fn new(client: &ClientConfig<'a>, entries: &'a Entries) -> Result<Self, Error> {
        let Entries { all, programs } = entries;
        let mut settings: Vec<_> = all.iter().map(|entry| entry.setting(client)).collect();
        let signs: Vec<_> =
            all.iter().zip(&settings).map(|(entry, it)| Signs::read(entry, it, client)).collect();
        for (setting, signs) in settings.iter_mut().zip(&signs) {
            setting.precedence = signs.precedence;
        }
        let grouping = Grouping { entries: all, signs: &signs };
        let (mut producing, others): (Vec<_>, Vec<_>) =
            programs.iter().partition(|program| grouping.has_producer(program));
        // Without any sign of a producer, the question is what the client does by default.
        let only_arguments = Program::default();
        let is_default = producing.is_empty();
        if is_default {
            producing.push(&only_arguments);
        }
        let mut producers = Vec::new();
        for program in producing {
            for profile in grouping.profiles(program) {
                producers.extend(grouping.producers(program, profile));
                if producers.len() > MOST_PRODUCERS {
                    let what = "the number of producers";
                    return Err(Error::key_range(what, 1, MOST_PRODUCERS, "more"));
                }
            }
        }
        let others = others.into_iter().filter(|program| program.is_service && !is_default);
        Ok(Self {
            settings: settings.into_iter().zip(signs.iter().map(|signs| signs.role)).collect(),
            producers,
            other_services: others.map(|program| program.name.clone()).collect(),
        })
    }
}

/// The settings with what each says about its scope.
struct Grouping<'a> {
    entries: &'a [Entry],
    signs: &'a [Signs],
}

impl<'a> Grouping<'a> {
    /// The settings of a program and then the arguments, each with its index.
    fn settings_of(&self, program: &Program) -> Vec<(usize, &'a Entry, &'a Signs)> {
        let arguments = (0..).zip(self.entries).filter(|(_, entry)| match entry.origin {
            Origin::Argument { replaces: Some(other) } => program.settings.contains(&other),
            Origin::Argument { replaces: None } => true,
            _ => false,
        });
        let indexes = program.settings.iter().copied().chain(arguments.map(|(at, _)| at));
        indexes.filter_map(|at| Some((at, self.entries.get(at)?, self.signs.get(at)?))).collect()
    }

    fn has_producer(&self, program: &Program) -> bool {
        let signs = || program.settings.iter().filter_map(|at| self.signs.get(*at));
        // A client may have its other settings in its image, so only a known consumer is left out.
        let may_produce = program.may_be_client && signs().all(|signs| signs.role != Role::Reader);
        may_produce || !program.is_tool && signs().any(Signs::shows_producer)
    }

    /// Any profile can be chosen when the program starts. `None` stands for a start without one, which
    /// does not happen if the file itself activates a profile that it describes.
    fn profiles(&self, program: &Program) -> Vec<Option<&'a str>> {
        let entries = || self.settings_of(program).into_iter().map(|(_, entry, _)| entry);
        let mut profiles = vec![None];
        for profile in entries().map(|entry| entry.profile.as_deref()) {
            if !profiles.contains(&profile) {
                profiles.push(profile);
            }
        }
        let mut active = entries().flat_map(|entry| &entry.activates);
        if active.any(|name| profiles.contains(&Some(name))) {
            profiles.remove(0);
        }
        profiles
    }

    fn producers(&self, program: &Program, profile: Option<&str>) -> Vec<Producer> {
        let mut settings = self.settings_of(program);
        settings
            .retain(|(_, entry, _)| entry.profile.is_none() || entry.profile.as_deref() == profile);
        settings.sort_by_key(|(_, entry, _)| (entry.origin.rank(), entry.profile.is_some()));
        let blocks = Blocks::find(settings.iter().map(|(_, _, signs)| *signs));
        settings.retain(|(_, _, signs)| signs.is_relevant);
        let producer = |block: &blocks::Block<'_>| {
            let profile = profile.map(|name| format!("profile {name}")).unwrap_or_default();
            let parts = [program.name.as_str(), &profile, block.name];
            let name = parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>();
            let reaching = settings.iter().filter(|(_, _, signs)| blocks.reaches(signs, block));
            let doubtful = reaching.clone().filter(|(_, _, it)| block.is_doubtful && !it.is_shared);
            Producer {
                doubtful: doubtful.map(|(at, ..)| *at).collect(),
                name: if name.is_empty() { "default".into() } else { name.join(", ") },
                settings: reaching.map(|(at, ..)| *at).collect(),
            }
        };
        blocks.producers().map(producer).collect()
    }
}
