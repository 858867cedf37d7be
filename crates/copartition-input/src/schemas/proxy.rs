//! Chooses the HTTP proxy for a Schema Registry from the environment.
//!
//! ureq's own choice is the first proxy variable that is set, whatever the URL's scheme. It would
//! show the password of an `http://` registry to a proxy that is meant only for encrypted requests.

use std::net::IpAddr;

use ureq::http::Uri;
use ureq::{Proxy, ProxyProtocol};

/// A proxy, and the environment variable that names it.
pub(super) struct EnvironmentProxy {
    pub(super) proxy: Proxy,
    variable: &'static str,
}

impl EnvironmentProxy {
    /// Returns the proxy for `url`, or `None` for a direct connection. Fails if the variable does
    /// not name an HTTP or HTTPS proxy.
    pub(super) fn for_url(url: &Uri) -> Result<Option<Self>, String> {
        let (variables, default_port) = if url.scheme_str() == Some("https") {
            (["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"], 443)
        } else {
            (["http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"], 80)
        };
        let host = url.host().unwrap_or_default();
        let port = url.port_u16().unwrap_or(default_port);
        let mut exclusions = ["no_proxy", "NO_PROXY"].into_iter().filter_map(non_empty_env);
        if exclusions.any(|list| is_excluded(&list, host, port)) {
            return Ok(None);
        }

        let first_set = variables.into_iter().find_map(|name| Some((name, non_empty_env(name)?)));
        let Some((variable, value)) = first_set else { return Ok(None) };
        match tunneling_proxy(&value) {
            Ok(proxy) if matches!(proxy.protocol(), ProxyProtocol::Http | ProxyProtocol::Https) => {
                Ok(Some(Self { proxy, variable }))
            }
            // The value is not quoted, because it may contain a password.
            _ => Err(format!(
                "{variable} must be the URL of an HTTP or HTTPS proxy; to reach the Schema \
                 Registry without one, add {host} to NO_PROXY"
            )),
        }
    }

    /// Names the proxy for an error message, without its credentials.
    pub(super) fn describe(&self) -> String {
        format!("the proxy {}:{} from {}", self.proxy.host(), self.proxy.port(), self.variable)
    }
}

/// Parses the URL of a proxy through which every request is tunneled with `CONNECT`.
///
/// If the proxy forwarded a request instead, its own 403 or 404 would look like the registry's.
fn tunneling_proxy(url: &str) -> Result<Proxy, ureq::Error> {
    let parsed = Proxy::new(url)?;
    let mut builder = Proxy::builder(parsed.protocol()).host(parsed.host()).port(parsed.port());
    if let Some(username) = parsed.username() {
        builder = builder.username(username);
    }
    if let Some(password) = parsed.password() {
        builder = builder.password(password);
    }
    builder.force_tunnel(true).build()
}

/// Returns whether a list in the format of `NO_PROXY` covers a server.
fn is_excluded(list: &str, host: &str, port: u16) -> bool {
    let host = host.to_ascii_lowercase();
    let port_suffix = format!(":{port}");
    let list = list.to_ascii_lowercase();
    let mut entries = list.split(',').flat_map(str::split_whitespace);
    entries.any(|entry| {
        covers_host(entry, &host)
            || entry.strip_suffix(&port_suffix).is_some_and(|entry| covers_host(entry, &host))
    })
}

/// Returns whether one entry of `NO_PROXY`, without a port, covers a host.
///
/// `example.org` covers `a.example.org`, but not `anexample.org`.
fn covers_host(entry: &str, host: &str) -> bool {
    // A final dot only says that a name is fully qualified.
    let host = host.trim_matches(['[', ']']).trim_end_matches('.');
    if let Some((network, prefix_length)) = entry.split_once('/') {
        return is_in_network(host, network, prefix_length).unwrap_or(false);
    }
    if let Some(suffix) = entry.strip_prefix('*') {
        return host.ends_with(suffix.trim_end_matches('.'));
    }
    if entry.ends_with(['*', '.']) && host.starts_with(entry.trim_end_matches('*')) {
        return true;
    }
    let domain = entry.trim_matches(['.', '[', ']']);
    host == domain || host.ends_with(&format!(".{domain}"))
}

/// Returns whether `host` is an address in a CIDR block, or `None` if they cannot be compared.
fn is_in_network(host: &str, network: &str, prefix_length: &str) -> Option<bool> {
    let equal_bits = match (host.parse().ok()?, network.parse().ok()?) {
        (IpAddr::V4(host), IpAddr::V4(network)) => {
            (host.to_bits() ^ network.to_bits()).leading_zeros()
        }
        (IpAddr::V6(host), IpAddr::V6(network)) => {
            (host.to_bits() ^ network.to_bits()).leading_zeros()
        }
        _ => return None,
    };
    Some(equal_bits >= prefix_length.parse::<u32>().ok()?)
}

fn non_empty_env(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tunneling_proxy_keeps_every_part_of_its_url() -> Result<(), ureq::Error> {
        let proxy = tunneling_proxy("https://me%40corp:p%3A%25@[::1]:3128")?;
        assert!(proxy.force_tunnel() && !proxy.resolve_target());
        assert_eq!(proxy.protocol(), ProxyProtocol::Https);
        assert_eq!((proxy.host(), proxy.port()), ("[::1]", 3128));
        assert_eq!((proxy.username(), proxy.password()), (Some("me@corp"), Some("p:%")));
        Ok(())
    }

    #[test]
    fn no_proxy_covers_domains_ports_wildcards_and_networks() {
        for (list, host, expected) in [
            ("*", "a.example", true),
            ("b.example, A.example", "a.EXAMPLE", true),
            ("a.example", "sr.a.example", true),
            ("a.example", "sra.example", false),
            (".a.example", "sr.a.example", true),
            ("*.a.example", "sr.a.example", true),
            ("a.example:8081", "a.example", true),
            ("a.example:8082", "a.example", false),
            ("192.0.*", "192.0.2.1", true),
            ("192.0.", "192.0.2.1", true),
            ("192.0.2.0/25", "192.0.2.127", true),
            ("192.0.2.0/25", "192.0.2.128", false),
            ("192.0.2.0/25", "a.example", false),
            ("::1", "[::1]", true),
            ("[::1]:8081", "[::1]", true),
            ("2001:db8::/32", "[2001:db8::7]", true),
            (",", "a.example", false),
            ("a.example.", "a.example", true),
            ("a.example.", "sr.a.example", true),
            ("a.example.", "sra.example", false),
            ("a.example.:8081", "a.example", true),
            ("*.a.example.", "sr.a.example", true),
            ("a.example", "a.example.", true),
            ("b.example,\ta.example\n", "a.example", true),
            (".", "a.example", false),
        ] {
            assert_eq!(is_excluded(list, host, 8081), expected, "{list} and {host}");
        }
    }
}
