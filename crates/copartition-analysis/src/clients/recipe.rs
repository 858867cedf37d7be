//! Code for the client APIs that have no drop-in line of their own in the core's table.
//!
//! A *recipe* either reaches the librdkafka configuration inside the client, or computes the
//! partition of each record. The broker test `test_recipes.py` runs the printed code.

use copartition::{Partitioner, drop_in, drop_in_snippets};

use crate::report::{Report, ReportBlock};

/// The code with which one client can use copartition.
#[derive(Debug)]
pub(super) struct Recipe {
    client: &'static str,
    introduction: &'static str,
    /// The imports and the code. `NAME` is a placeholder for the partitioner's name.
    code: &'static str,
    /// Where the code goes, and which of the user's variables it refers to.
    location: &'static str,
    /// What else must be true for the code to work, as a clause to print after "only if".
    condition: &'static str,
    /// Whether the code installs librdkafka's drop-in, instead of computing each partition.
    installs_drop_in: bool,
}

const COMPUTE_INTRODUCTION: &str = "With copartition installed, you can compute the partition:";
const COMPUTE_CONDITION: &str = "`key` is the serialized key, exactly as it is sent, and \
    `partitions` is the topic's current partition count";
const PYTHON_CODE: &str =
    "import copartition\n\npartition=copartition.partition(key, partitions, \"NAME\")";

static RECIPES: &[Recipe] = &[
    Recipe {
        client: "librdkafka",
        introduction: "With librdkafka's C++ API:",
        code: "#include <copartition_rdkafka.hpp>\n\n\
            copartition::set_partitioner(*conf, \"NAME\");",
        location: "before RdKafka::Producer::create; conf is the producer's RdKafka::Conf",
        condition: "you also call it on each topic configuration (`CONF_TOPIC`)",
        installs_drop_in: true,
    },
    Recipe {
        client: "cppkafka",
        introduction: "With copartition installed, you can use its partitioner:",
        code: r#"#include <copartition_rdkafka.h>
#include <stdexcept>

char cop_error[512];
if (cop_rdkafka_conf_set_partitioner(config.get_handle(), "NAME", COP_UNASSIGNED_CLIENT,
                                     cop_error, sizeof cop_error) != COP_STATUS_OK) {
    throw std::runtime_error(cop_error);
}"#,
        location: "before you create the producer; config is its cppkafka::Configuration",
        condition: "you also call `cop_rdkafka_topic_conf_set_partitioner` on the handle of each \
            `TopicConfiguration`",
        installs_drop_in: true,
    },
    Recipe {
        client: "modern-cpp-kafka",
        introduction: COMPUTE_INTRODUCTION,
        code: "#include <copartition.hpp>\n\n\
            static const copartition::partitioner partitioner(\"NAME\");\n\
            const int partition = partitioner.partition(key, partitions).value_or(-1);",
        location: "before each ProducerRecord, which takes partition as its second argument; key \
            is a std::string_view, or std::nullopt for a null key",
        condition: COMPUTE_CONDITION,
        installs_drop_in: false,
    },
    Recipe {
        client: "faststream.confluent",
        introduction: COMPUTE_INTRODUCTION,
        code: PYTHON_CODE,
        location: "as an argument of each publish() call",
        condition: COMPUTE_CONDITION,
        installs_drop_in: false,
    },
    Recipe {
        client: "quixstreams",
        introduction: COMPUTE_INTRODUCTION,
        code: PYTHON_CODE,
        location: "as an argument of each produce() call; key is topic.serialize(...).key",
        condition: COMPUTE_CONDITION,
        installs_drop_in: false,
    },
];

impl Recipe {
    /// Returns the client's recipe, if it has one that can match `target`.
    pub(super) fn find(client: &str, target: &'static Partitioner) -> Option<&'static Self> {
        let recipe = RECIPES.iter().find(|recipe| recipe.client == client)?;
        let is_supported = if recipe.installs_drop_in {
            !drop_in_snippets("librdkafka", target).is_empty()
        } else {
            // There is a drop-in line exactly if the key's bytes determine the partition.
            drop_in("librdkafka", target).is_some()
        };
        is_supported.then_some(recipe)
    }

    /// Adds the code for the partitioner named `target` to a report.
    pub(super) fn add_to(&self, report: &mut Report, target: &str) {
        report.add_paragraph(self.introduction);
        report.add_block(ReportBlock::Code(self.code.replace("NAME", target)));
        report.add_facts([("where", self.location.into()), ("only if", self.condition.into())]);
    }
}
