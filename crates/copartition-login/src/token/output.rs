//! Parses the output of the token program: a token and its expiry time, or a JWT alone.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine as _};

use crate::text_file;

const OUTPUT_REQUIREMENT: &str =
    "must print the token, a space, and its expiry in seconds or milliseconds since 1970";

/// An expiry below this is in seconds, and any other is in milliseconds. As seconds, this number is
/// in the year 5138, and as milliseconds it is in 1973, so no real expiry is ambiguous.
const MAX_EXPIRY_SECONDS: f64 = 1e11;

/// Returns the token, and its expiry in milliseconds since 1970.
///
/// # Errors
///
/// The output has another format, or the token has expired at `now_ms`. The error is the rest of a
/// sentence that starts with the program's name, and never quotes the output.
pub fn parse(output: &[u8], now_ms: i64) -> Result<(String, i64), String> {
    let text = text_file::decode(output);
    let words: Vec<_> = text.split_ascii_whitespace().collect();
    let (token, expiry) = match *words {
        [] => return Err(invalid_output("nothing")),
        [first, ..] if first.starts_with(['{', '[', '(', '"', '\'']) => {
            return Err(invalid_output("JSON, brackets or quotes"));
        }
        [token] => match jwt_expiry(token) {
            Some(expiry) => (token, expiry),
            None => {
                return Err(invalid_output("a single word that is not a JWT with an exp claim"));
            }
        },
        // NaN fails the range check below.
        [token, expiry] => (token, expiry.parse().unwrap_or(f64::NAN)),
        _ => return Err(invalid_output(&format!("{} words", words.len()))),
    };

    if !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(invalid_output("a token with characters outside printable ASCII"));
    }
    if !(0.0..MAX_EXPIRY_SECONDS * 1000.0).contains(&expiry) {
        return Err(invalid_output("an expiry that is not a valid timestamp"));
    }

    let is_in_seconds = expiry < MAX_EXPIRY_SECONDS;
    let expires_at_ms = if is_in_seconds { expiry * 1000.0 } else { expiry } as i64;
    if expires_at_ms <= now_ms {
        let seconds_ago = (now_ms - expires_at_ms) / 1000;
        return Err(invalid_output(&format!("a token that expired {seconds_ago} s ago")));
    }
    Ok((token.into(), expires_at_ms))
}

/// Returns the error for output that matches `description`.
fn invalid_output(description: &str) -> String {
    format!("{OUTPUT_REQUIREMENT}, got {description}")
}

/// Returns the `exp` claim of a JSON Web Token, or `None` if the token is not a JWT with that
/// claim.
fn jwt_expiry(token: &str) -> Option<f64> {
    let encoded_claims = token.split('.').nth(1)?.trim_end_matches('=');
    let claims_json = BASE64_URL_SAFE_NO_PAD.decode(encoded_claims).ok()?;
    let claims: serde_json::Value = serde_json::from_slice(&claims_json).ok()?;
    claims.get("exp")?.as_f64()
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW_MS: i64 = 1_800_000_000_000;

    #[test]
    fn the_expiry_is_read_from_seconds_milliseconds_or_a_jwt() {
        let jwt = format!("a.{}.c", BASE64_URL_SAFE_NO_PAD.encode(r#"{"exp":1800000900}"#));
        for (output, token) in [
            ("t 1800000900", "t"),
            ("t\r\n1800000900000\r\n", "t"),
            ("\u{feff}t\t1800000900.0\n", "t"),
            (&jwt, &jwt),
        ] {
            assert_eq!(parse(output.as_bytes(), NOW_MS), Ok((token.into(), NOW_MS + 900_000)));
        }
    }

    #[test]
    fn invalid_output_is_rejected_without_quoting_it() {
        for (output, expected_in_error) in [
            ("\n", "nothing"),
            ("hunter2", "a single word"),
            ("Bearer hunter2", "not a valid timestamp"),
            ("hunter2 inf", "not a valid timestamp"),
            ("hunter2 1800000900000000", "not a valid timestamp"),
            ("hunter2 1799999990", "10 s ago"),
            ("('hunter2', 1800000900000)", "brackets"),
            ("logged in\nhunter2 1800000900", "4 words"),
            ("hunter2\u{1} 1800000900", "ASCII"),
        ] {
            let error = parse(output.as_bytes(), NOW_MS).expect_err(output);
            assert!(error.contains(expected_in_error) && !error.contains("hunter2"), "{error}");
        }
    }
}
