//! Parses the value of Java's `sasl.jaas.config`.

use std::collections::HashSet;

type LoginModule = (String, Vec<(String, String)>);

/// Parses `a.b.LoginModule required name="value" ...;`. If there are several, Java uses the first.
pub(crate) fn parse_login_module(jaas: &str) -> Option<LoginModule> {
    let mut words = jaas_words(jaas)?.into_iter();
    let (module, flag) = (words.next()?, words.next()?);
    let flags = ["required", "requisite", "sufficient", "optional"];
    if !flags.contains(&flag.to_ascii_lowercase().as_str()) {
        return None;
    }
    let mut options: Vec<(String, String)> = Vec::new();
    loop {
        let name = words.next()?;
        if name == ";" {
            // Of an option that stands twice, Java uses the last value.
            let mut seen = HashSet::new();
            options.reverse();
            options.retain(|(name, _)| seen.insert(name.clone()));
            options.reverse();
            return Some((module, options));
        }
        if words.next()? != "=" {
            return None;
        }
        options.push((name, words.next()?));
    }
}

/// Splits at white space and comments; `=` and `;` outside quotes are words of their own.
fn jaas_words(jaas: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    let mut rest = jaas.chars().peekable();
    while let Some(c) = rest.next() {
        match c {
            _ if c.is_whitespace() => {}
            '/' if rest.next_if_eq(&'/').is_some() => {
                while rest.next_if(|c| *c != '\n').is_some() {}
            }
            '/' if rest.next_if_eq(&'*').is_some() => {
                while rest.next()? != '*' || rest.next_if_eq(&'/').is_none() {}
            }
            '=' | ';' => words.push(c.to_string()),
            '"' | '\'' => {
                let mut word = String::new();
                loop {
                    match rest.next()? {
                        quote if quote == c => break,
                        '\\' => word.push(match rest.next()? {
                            'n' => '\n',
                            't' => '\t',
                            'r' => '\r',
                            other => other,
                        }),
                        other => word.push(other),
                    }
                }
                words.push(word);
            }
            _ => {
                let mut word = c.to_string();
                let ends = |c: &char| c.is_whitespace() || ['=', ';'].contains(c);
                while let Some(next) = rest.next_if(|next| !ends(next)) {
                    word.push(next);
                }
                words.push(word);
            }
        }
    }
    Some(words)
}
