//! The login in a registry's URL, which must not be printed.

/// Returns a URL without its `USER:PASSWORD@`, and that login. Any other word stays as it is.
pub fn split_credentials(word: &str) -> (String, Option<&str>) {
    let parts =
        word.split_once("://").and_then(|(scheme, rest)| Some((scheme, rest.rsplit_once('@')?)));
    match parts {
        Some((scheme, (login, rest))) => (format!("{scheme}://{rest}"), Some(login)),
        None => (word.into(), None),
    }
}
