//! Tokens for OAUTHBEARER from a program of the user: `--token-command`.

#[cfg(unix)]
mod guard;
pub(crate) mod output;
mod program;

use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError, TryLockError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use copartition_message::{Error, quoted, visible};

/// What a suggested command has in the place of arguments that may be secret.
const HIDDEN: &str = "...";

/// librdkafka looks once a second whether a token is due.
const LEAST_PAUSE_MS: i64 = 1000;

/// A program that prints a token. All clients of a process share it, and it runs again when half of the
/// token's life is over.
pub struct TokenCommand {
    program: String,
    arguments: Vec<String>,
    timeout: Duration,
    /// This is held while the program runs, so that other clients wait for the same token.
    running: Mutex<()>,
    state: Mutex<State>,
}

/// Times are milliseconds since 1970.
#[derive(Default)]
struct State {
    token: String,
    /// A broker's error may arrive after the token was replaced.
    previous_token: String,
    expires_at: i64,
    due_at: i64,
    /// Why the last run has given no token.
    failure: Option<String>,
}

/// A token as librdkafka takes it.
pub struct Token {
    /// The secret text.
    pub value: String,
    /// The end of its life for librdkafka, in milliseconds since 1970. librdkafka uses it only to ask
    /// again after four fifths of that life, so it is set to make that happen when the program is due.
    pub lifetime_ms: i64,
}

impl TokenCommand {
    /// Takes a program with its arguments, quoted as for a shell, and how long a run may take.
    ///
    /// # Errors
    ///
    /// The text is empty, has an open quote, or has the placeholder of [`shown`](Self::shown).
    pub fn new(text: &str, timeout: Duration) -> Result<Self, Error> {
        let mut words = words(text).into_iter();
        let program = words.next().ok_or(
            "--token-command must be a program and its arguments, got nothing or an open quote",
        )?;
        let arguments: Vec<_> = words.collect();
        if program == HIDDEN || arguments.iter().any(|it| it == HIDDEN) {
            return Err(Error::asked(
                "--token-command must have your own arguments, got ...: a report hides them, since \
                 they may be secret",
            ));
        }
        Ok(Self { program, arguments, timeout, running: Mutex::default(), state: Mutex::default() })
    }

    /// Returns the text for a report. It ends before the first argument that is no file, since that may
    /// be a secret.
    pub fn shown(text: &str) -> String {
        let words = words(text);
        let is_public = |(at, word): &(usize, &String)| {
            Path::new(word).is_file() || *at == 0 && program::is_plain_name(word)
        };
        let public = words.iter().enumerate().take_while(is_public).map(|(_, word)| quoted(word));
        let public: Vec<_> = public.collect();
        match public.len() {
            0 => HIDDEN.into(),
            count if count == words.len() => text.into(),
            _ => format!("{} {HIDDEN}", public.join(" ")),
        }
    }

    /// Returns a valid token, and runs the program first if it is due. If that fails, the last token is
    /// used as long as it is valid. The wait ends early when `is_cancelled` returns true.
    ///
    /// # Errors
    ///
    /// There is no valid token. The text has nothing of the program's output.
    pub fn token(&self, mut is_cancelled: impl FnMut() -> bool) -> Result<Token, String> {
        let _running = loop {
            match self.running.try_lock() {
                Err(TryLockError::WouldBlock) if is_cancelled() => {
                    return Err(self.told("was interrupted"));
                }
                Err(TryLockError::WouldBlock) => std::thread::sleep(program::POLL_EVERY),
                held => break held,
            }
        };
        let is_due = {
            let state = locked(&self.state);
            now_ms() >= state.due_at || state.failure.is_none() && now_ms() >= state.expires_at
        };
        if is_due {
            // This is the reason if the token expires during the run.
            locked(&self.state)
                .failure
                .get_or_insert_with(|| self.told("has printed no new token in time"));
            let printed =
                program::run(&self.program, &self.arguments, self.timeout, &mut is_cancelled);
            let token = printed.and_then(|printed| output::parse(&printed, now_ms()));
            if token.is_err() && is_cancelled() {
                return Err(self.told("was interrupted"));
            }
            self.store(token);
        }
        if let Some(failure) = self.failure() {
            return Err(failure);
        }
        let (state, now) = (locked(&self.state), now_ms());
        let life = (state.due_at - now).max(0) * 5 / 4 + LEAST_PAUSE_MS / 2;
        Ok(Token { value: state.token.clone(), lifetime_ms: now + life })
    }

    fn store(&self, token: Result<(String, i64), String>) {
        let (mut state, now) = (locked(&self.state), now_ms());
        match token {
            Ok((token, expires_at)) => {
                state.previous_token = std::mem::replace(&mut state.token, token);
                (state.expires_at, state.failure) = (expires_at, None);
            }
            Err(why) => state.failure = Some(self.told(&why)),
        }
        state.due_at = now + ((state.expires_at - now) / 2).max(LEAST_PAUSE_MS);
    }

    fn told(&self, why: &str) -> String {
        let is_public = Self::shown(&quoted(&self.program)) != HIDDEN;
        format!(
            "--token-command: {} {why}",
            visible(if is_public { &self.program } else { "the program" })
        )
    }

    /// Whether the token expires within some milliseconds, and its renewal has failed so far.
    pub fn is_running_out(&self, within_ms: i64) -> bool {
        let state = locked(&self.state);
        state.failure.is_some() && state.expires_at - now_ms() < within_ms
    }

    /// Returns why there is no valid token, if the program is the reason.
    pub fn failure(&self) -> Option<String> {
        let state = locked(&self.state);
        state.failure.clone().filter(|_| now_ms() >= state.expires_at)
    }

    /// Removes the token from a message, also where librdkafka has cut it off.
    pub(crate) fn without_token(&self, message: &str) -> String {
        const SHORTEST_PART: usize = 16;
        let state = locked(&self.state);
        let mut message = message.to_string();
        for token in [&state.token, &state.previous_token] {
            let start = token.get(..SHORTEST_PART).unwrap_or(token);
            let Some(at) = message.find(start).filter(|_| !start.is_empty()) else { continue };
            message.replace_range(at.., "(the token)");
        }
        message
    }
}

/// Splits a command line. The path of a program needs no quotes, even if it has spaces.
fn words(text: &str) -> Vec<String> {
    if Path::new(text).is_file() {
        return vec![text.into()];
    }
    // On Windows, a backslash is a part of a path.
    let text = if cfg!(windows) { text.replace('\\', r"\\") } else { text.into() };
    shlex::split(&text).unwrap_or_default()
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn now_ms() -> i64 {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(now.as_millis()).unwrap_or_default()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    fn command(text: &str) -> TokenCommand {
        TokenCommand::new(text, Duration::from_secs(60)).expect("the text is a command")
    }

    #[test]
    fn a_token_is_kept_for_half_of_its_life_and_outlives_a_failing_program() {
        let expiry = now_ms() + 1_000_000;
        let mut command = command(&format!("sh -c 'echo token-$$ {expiry}'"));
        let first = command.token(|| false).expect("a token");
        assert!((400_000..=501_000).contains(&((first.lifetime_ms - now_ms()) * 4 / 5)));
        assert_eq!(command.token(|| false).expect("a token").value, first.value);

        locked(&command.state).due_at = 0;
        let second = command.token(|| false).expect("a token").value;
        assert_ne!(second, first.value);

        command.program = "false".into();
        locked(&command.state).due_at = 0;
        assert_eq!(command.token(|| false).expect("a token").value, second);
        assert!(command.is_running_out(2_000_000) && !command.is_running_out(1000));
        locked(&command.state).expires_at = 0;
        assert!(command.token(|| false).is_err_and(|why| why.contains("false must succeed")));
    }

    #[test]
    fn a_program_that_still_runs_is_the_reason_for_a_missing_token() {
        let command = command("sleep 600");
        let is_named = || command.failure().is_some_and(|it| it.contains("sleep has printed no"));
        assert!(command.token(is_named).is_err_and(|why| why.ends_with("was interrupted")));
    }

    #[test]
    fn no_shell_reads_the_arguments() {
        let command = command("echo '$HOME;*' 99999999999");
        assert_eq!(command.token(|| false).expect("a token").value, "$HOME;*");
    }

    #[test]
    fn a_token_that_a_broker_repeats_is_removed() {
        let command = command("echo 0123456789abcdefghijklmnop 99999999999");
        assert!(command.token(|| false).is_ok());
        assert_eq!(command.without_token("bad: 0123456789abcdefghi"), "bad: (the token)");
        assert_eq!(command.without_token("refused"), "refused");
    }

    #[test]
    fn a_report_shows_only_the_program_and_files() {
        for (text, shown) in [
            ("python3 Cargo.toml", "python3 Cargo.toml"),
            ("python3 Cargo.toml --secret a", "python3 Cargo.toml ..."),
            ("SECRET=a ./token", "..."),
            ("echo 'a", "..."),
        ] {
            assert_eq!(TokenCommand::shown(text), shown);
            assert_eq!(TokenCommand::new(shown, Duration::MAX).is_ok(), shown == text);
        }
    }
}
