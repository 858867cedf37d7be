//! Keeps passwords out of what is printed: the values of `-X`, and the login in a URL.

use copartition_analysis::report::quoted;

/// The name of a property without its value.
pub(crate) fn hidden(property: &str) -> String {
    match property.trim_start_matches('=').split_once('=') {
        Some((name, _)) => format!("{}=...", quoted(name)),
        None => "...".into(),
    }
}

/// Returns a URL without its `USER:PASSWORD@`, and that login. Any other word stays as it is.
pub(crate) fn split_login(word: &str) -> (String, Option<&str>) {
    let parts =
        word.split_once("://").and_then(|(scheme, rest)| Some((scheme, rest.rsplit_once('@')?)));
    match parts {
        Some((scheme, (login, rest))) => (format!("{scheme}://{rest}"), Some(login)),
        None => (word.into(), None),
    }
}
