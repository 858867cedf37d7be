//! Reads the token and its expiry from a program's output.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine as _};

const WANTED: &str =
    "must print the token, a space, and its expiry in seconds or milliseconds since 1970";

/// This many seconds are the year 5138, and this many milliseconds 1973, so the size tells the unit.
const MOST_SECONDS: f64 = 1e11;

/// Returns the token, and its expiry in milliseconds since 1970. An error continues a sentence that starts
/// with the program's name.
pub fn parse(printed: &[u8], now_ms: i64) -> Result<(String, i64), String> {
    let refused = |got: &str| format!("{WANTED}, got {got}");
    let text = crate::text_file::decode(printed);
    let words: Vec<_> = text.split_ascii_whitespace().collect();
    let (token, expiry) = match *words {
        [] => return Err(refused("nothing")),
        [first, ..] if first.starts_with(['{', '[', '(', '"', '\'']) => {
            return Err(refused("JSON, brackets or quotes"));
        }
        [token] => {
            (token, jwt_expiry(token).ok_or_else(|| refused("one word, and no JWT with exp"))?)
        }
        [token, expiry] => (token, expiry.parse().unwrap_or(f64::NAN)),
        _ => return Err(refused(&format!("{} words", words.len()))),
    };
    if !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(refused("a token with characters outside printable ASCII"));
    }
    if !(0.0..MOST_SECONDS * 1000.0).contains(&expiry) {
        return Err(refused("an expiry that is no such number"));
    }
    let expires_at = if expiry < MOST_SECONDS { expiry * 1000.0 } else { expiry } as i64;
    if expires_at <= now_ms {
        let seconds = (now_ms - expires_at) / 1000;
        return Err(refused(&format!("an expiry that was {seconds} s ago")));
    }
    Ok((token.into(), expires_at))
}

fn jwt_expiry(token: &str) -> Option<f64> {
    let claims = BASE64_URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?.trim_end_matches('='));
    serde_json::from_slice::<serde_json::Value>(&claims.ok()?).ok()?.get("exp")?.as_f64()
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW_MS: i64 = 1_800_000_000_000;

    #[test]
    fn the_expiry_is_seconds_milliseconds_or_that_of_a_jwt() {
        let jwt = format!("a.{}.c", BASE64_URL_SAFE_NO_PAD.encode(r#"{"exp":1800000900}"#));
        for printed in ["t 1800000900", "t\r\n1800000900000\r\n", "\u{feff}t\t1800000900.0\n", &jwt]
        {
            let token = if printed == jwt { &jwt } else { "t" };
            assert_eq!(parse(printed.as_bytes(), NOW_MS), Ok((token.into(), NOW_MS + 900_000)));
        }
    }

    #[test]
    fn other_output_is_refused_and_not_repeated() {
        for (printed, got) in [
            ("\n", "nothing"),
            ("hunter2", "one word"),
            ("Bearer hunter2", "no such number"),
            ("hunter2 inf", "no such number"),
            ("hunter2 1800000900000000", "no such number"),
            ("hunter2 1799999990", "10 s ago"),
            ("('hunter2', 1800000900000)", "brackets"),
            ("logged in\nhunter2 1800000900", "4 words"),
            ("hunter2\u{1} 1800000900", "ASCII"),
        ] {
            let why = parse(printed.as_bytes(), NOW_MS).expect_err(printed);
            assert!(why.contains(got) && !why.contains("hunter2"), "{why}");
        }
    }
}
