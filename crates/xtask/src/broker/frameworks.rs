//! Downloads the JVM frameworks, such as Kafka Streams and Flink, in which the broker tests run our
//! jar. Kafka's own command-line tools are downloaded in the same way.

use serde_json::{Value, json};

use crate::clients::ClientList;
use crate::error::Result;
use crate::maven;
use crate::tool_versions::ToolVersions;
use crate::workspace::Workspace;

/// Downloads every listed version of Kafka Streams, and with `all` also the large frameworks from
/// `tools/versions.toml`. Returns the name and the class path of each as a JSON object.
pub(super) fn download(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
) -> Result<Vec<Value>> {
    let mut frameworks = Vec::new();
    for streams in clients.matching("kafka-streams")? {
        let artifact = format!("org.apache.kafka:kafka-streams:{}", streams.version);
        frameworks.push(download_framework(workspace, &streams.versioned_name(), &[artifact])?);
    }
    if all {
        for (name, artifacts) in ToolVersions::load()?.maven.frameworks {
            frameworks.push(download_framework(workspace, &name, &artifacts)?);
        }
    }
    Ok(frameworks)
}

fn download_framework(workspace: &Workspace, name: &str, artifacts: &[String]) -> Result<Value> {
    let mut class_path = Vec::new();
    for artifact in artifacts {
        class_path.push(maven::download_artifact(workspace, artifact)?);
    }
    Ok(json!({ "name": name, "class_path": class_path }))
}
