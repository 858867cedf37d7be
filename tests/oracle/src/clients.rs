//! Reads `tests/clients.toml`, and says which keys each client can be asked for.

use copartition::hash;

use crate::client_list::{CLIENT_LIST, Client, ClientList, Keys, Language, Partitioners};
use crate::{Result, vectors};

/// Reads every client, in the file's order.
pub(crate) fn read() -> Result<Vec<Client>> {
    let list: ClientList = toml::from_str(&vectors::read(CLIENT_LIST)?)
        .map_err(|error| format!("{CLIENT_LIST}: {error}"))?;
    Ok(list.clients)
}

impl Client {
    /// The program's path in the checkout.
    pub(crate) fn path(&self, program: &str) -> String {
        format!("tests/oracle/{}/{program}", self.language_directory())
    }

    /// Whether a program's answer names this client and the version that should be running.
    pub(crate) fn is_running(&self, client: &str, version: &str) -> bool {
        match &self.release {
            Some(release) => (client, version) == (&*self.package, &**release),
            None => self.is_named(client, version),
        }
    }

    /// Whether an answer names this client and its listed version. Where the package is out of
    /// reach, a program names its language.
    pub(crate) fn is_named(&self, client: &str, version: &str) -> bool {
        matches!(self.language, Language::Erlang | Language::Php | Language::Ruby)
            || (client, version) == (&*self.package, &*self.version)
    }
}

impl Partitioners {
    /// Whether the client can be asked for this key.
    pub(crate) fn takes(&self, key: Option<&[u8]>) -> bool {
        let Some(key) = key else { return matches!(self.keys, Keys::Any | Keys::Text) };
        let takes_bytes = matches!(self.keys, Keys::Any | Keys::NotNull);
        let is_taken = takes_bytes || std::str::from_utf8(key).is_ok();
        let is_stuck = self.stuck_hash.is_some_and(|stuck| hash::fnv1a(key) == stuck);
        is_taken && !is_stuck && (key.is_empty() || key.len() >= self.shortest)
    }

    /// Turns a random key into one that the client takes.
    pub(crate) fn fit(&self, mut key: Vec<u8>) -> Vec<u8> {
        match self.keys {
            Keys::ShareGroups => {
                let hex: String = key.iter().map(|byte| format!("{byte:02x}")).collect();
                return format!("group-{hex}:{hex:b<21.21}A:{}", key.len()).into_bytes();
            }
            // Bytes as the characters of Latin-1, most of which take two bytes of UTF-8.
            Keys::Text | Keys::Groups if std::str::from_utf8(&key).is_err() => {
                key = key.into_iter().map(char::from).collect::<String>().into_bytes();
            }
            _ => {}
        }
        if !key.is_empty() && key.len() < self.shortest {
            key.resize(self.shortest, 0);
        }
        key
    }
}
