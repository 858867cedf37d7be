//! Separates the credentials from a registry's URL, so that the URL can be printed.

/// Splits `https://USER:PASSWORD@host` into `https://host` and `USER:PASSWORD`.
///
/// A text that is not a URL with credentials is returned unchanged.
pub fn split_credentials(text: &str) -> (String, Option<&str>) {
    let parts =
        text.split_once("://").and_then(|(scheme, rest)| Some((scheme, rest.rsplit_once('@')?)));
    match parts {
        Some((scheme, (credentials, rest))) => (format!("{scheme}://{rest}"), Some(credentials)),
        None => (text.into(), None),
    }
}
