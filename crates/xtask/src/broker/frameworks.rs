//! The frameworks for the JVM in which the tests run the jar, and Kafka's own commands.

use serde_json::{Value, json};

use crate::clients::ClientList;
use crate::tool_versions::ToolVersions;
use crate::tools;
use crate::workspace::{Result, Workspace};

/// Downloads the frameworks, and returns the name and the class path of each.
pub(super) fn download(
    workspace: &Workspace,
    clients: &ClientList,
    all: bool,
) -> Result<Vec<Value>> {
    let mut frameworks = Vec::new();
    for streams in clients.matching("kafka-streams")? {
        let jar = format!("org.apache.kafka:kafka-streams:{}", streams.version);
        frameworks.push(described(workspace, &streams.with(""), &[jar])?);
    }
    if all {
        for (name, jars) in ToolVersions::load()?.maven.frameworks {
            frameworks.push(described(workspace, &name, &jars)?);
        }
    }
    Ok(frameworks)
}

fn described(workspace: &Workspace, name: &str, jars: &[String]) -> Result<Value> {
    let class_path = jars.iter().map(|jar| tools::class_path(workspace, jar));
    Ok(json!({ "name": name, "class_path": class_path.collect::<Result<Vec<_>>>()? }))
}
