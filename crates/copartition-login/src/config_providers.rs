//! Kafka's config providers, which replace `${file:PATH:NAME}` and the like by a secret.

use std::path::Path;

use crate::{properties_syntax, text_file};

/// Each one reads a file, so that very many would take long.
const MOST_REFERENCES: usize = 100;

/// The providers that a file declares, and how much they have read.
pub(crate) struct ConfigProviders {
    /// The name of each, and its class without the package.
    classes: Vec<(String, String)>,
    references: usize,
    bytes: usize,
}

impl ConfigProviders {
    /// Takes the settings of a file. The usual names need no declaration: a connector's settings
    /// rely on that of its worker.
    pub(crate) fn new<'a>(settings: impl Iterator<Item = (&'a str, &'a str)>) -> Self {
        let usual = [("file", FILE), ("env", ENVIRONMENT), ("dir", FOLDER), ("directory", FOLDER)];
        let declared = settings.filter_map(|(name, class)| {
            let name = name.strip_prefix("config.providers.")?.strip_suffix(".class")?;
            Some((name, class.rsplit('.').next()?))
        });
        let classes = usual.into_iter().chain(declared).map(|(name, it)| (name.into(), it.into()));
        Self { classes: classes.collect(), references: 0, bytes: 0 }
    }

    /// Replaces the references in a value. The error has no part of a secret.
    pub(crate) fn resolve_references(&mut self, value: &str) -> Result<String, String> {
        let mut resolved = String::new();
        for part in value.split_inclusive('}') {
            let reference = part.strip_suffix('}').and_then(|part| part.rsplit_once("${"));
            let found = reference.and_then(|(before, reference)| {
                let (provider, rest) = reference.split_once(':')?;
                let (_, class) = self.classes.iter().rfind(|(name, _)| name == provider)?;
                Some((before, class, rest.split_once(':').unwrap_or(("", rest))))
            });
            let Some((before, class, (path, name))) = found else {
                resolved.push_str(part);
                continue;
            };
            self.references += 1;
            if self.references > MOST_REFERENCES {
                return Err(format!("file must have at most {MOST_REFERENCES} ${{...}}, got more"));
            }
            let secret = provided(class, path, name)?;
            self.bytes += secret.len();
            if self.bytes > text_file::MAX_FILE_BYTES {
                let most = text_file::MAX_FILE_BYTES;
                return Err(format!("provided values must have at most {most} bytes, got more"));
            }
            resolved.extend([before, &secret]);
        }
        Ok(resolved.trim().into())
    }
}

const FILE: &str = "FileConfigProvider";
const FOLDER: &str = "DirectoryConfigProvider";
const ENVIRONMENT: &str = "EnvVarConfigProvider";

fn provided(class: &str, path: &str, name: &str) -> Result<String, String> {
    let read = |path: &Path| text_file::read_bytes(path.as_os_str()).map_err(|why| why.to_string());
    match class {
        FILE => {
            let pairs =
                properties_syntax::parse_java(path, &text_file::decode(&read(Path::new(path))?));
            let pairs = pairs.map_err(|why| why.to_string())?;
            let found = pairs.into_iter().rfind(|(own, _)| own == name);
            found.map(|(_, value)| value).ok_or(format!("{path} must set {name}, got none"))
        }
        FOLDER => Ok(String::from_utf8_lossy(&read(&Path::new(path).join(name))?).into()),
        ENVIRONMENT => std::env::var(name)
            .map_err(|_| format!("the environment variable {name} must be set, got none")),
        _ => Err(format!(
            "config provider must be {FILE}, {FOLDER} or {ENVIRONMENT}, got {class}; put the value \
             into an environment variable, and write ${{env:NAME}}"
        )),
    }
}
