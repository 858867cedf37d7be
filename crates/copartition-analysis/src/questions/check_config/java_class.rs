//! Recognizes copartition's own partitioner class in the settings of a Java producer.
//!
//! The class takes the partitioner's name from a second setting with the same prefix:
//!
//! ```text
//! partitioner.class=io.github.copartition.ProducerPartitioner
//! copartition.partitioner=sarama
//! ```

use copartition::Partitioner;

use super::setting::Setting;

pub(super) const CLASS_NAME: &str = "io.github.copartition.ProducerPartitioner";
const CLASS_SETTING: &str = "partitioner.class";
const PARTITIONER_OPTION: &str = "copartition.partitioner";

/// The options of the class that apply to all topics.
const CLASS_OPTIONS: [&str; 2] = [PARTITIONER_OPTION, "copartition.unassigned"];

/// Returns the partitioner that `setting` installs, if it selects copartition's class and one of
/// `all_settings` names a partitioner that the class accepts.
pub(super) fn find_installed(
    setting: &Setting<'_>,
    all_settings: &[Setting<'_>],
) -> Option<&'static Partitioner> {
    if setting.value != Some(CLASS_NAME) {
        return None;
    }
    let prefix = setting.prefix_before(CLASS_SETTING)?;
    let partitioner_option = all_settings
        .iter()
        .rfind(|other| other.prefix_before(PARTITIONER_OPTION) == Some(prefix))?;
    Partitioner::find(partitioner_option.value?).filter(|found| !found.hashes_other_input())
}

/// Returns whether `setting` selects copartition's class with a known partitioner, or is one of the
/// [`CLASS_OPTIONS`] of such a class.
pub(super) fn is_class_or_its_option(setting: &Setting<'_>, all_settings: &[Setting<'_>]) -> bool {
    let class = match CLASS_OPTIONS.iter().find_map(|option| setting.prefix_before(option)) {
        None => Some(setting),
        prefix => all_settings.iter().find(|class| {
            class.value == Some(CLASS_NAME) && class.prefix_before(CLASS_SETTING) == prefix
        }),
    };
    class.is_some_and(|class| find_installed(class, all_settings).is_some())
}
