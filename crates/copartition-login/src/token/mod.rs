//! Tokens for OAUTHBEARER from a program of the user: `--token-command`.

pub(crate) mod output;
mod program;
#[cfg(unix)]
mod watchdog;

use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use copartition_message::{Error, escape_invisible, shell_quote};

use self::program::RunningProgram;

/// What a suggested command has in the place of arguments that may be secret.
const HIDDEN: &str = "...";

/// librdkafka looks once a second whether a token is due.
const LEAST_PAUSE_MS: i64 = 1000;

/// A client usually waits only this long for a renewal. librdkafka cannot close a client that
/// waits, and Python handles no Ctrl-C while it closes one.
const MOST_WAIT: Duration = Duration::from_secs(2);
const POLL_EVERY: Duration = Duration::from_millis(10);

/// A program that prints a token. All clients of a process share it, and it runs again when half of the
/// token's life is over.
pub struct TokenCommand {
    program: String,
    arguments: Vec<String>,
    timeout: Duration,
    running: Mutex<Option<RunningProgram>>,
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
    pub lifetime_end_ms: i64,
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
            return Err(Error::new(
                "--token-command must have your own arguments, got ...: a report hides them, since \
                 they may be secret",
            ));
        }
        Ok(Self { program, arguments, timeout, running: Mutex::default(), state: Mutex::default() })
    }

    /// Returns the text for a report. It ends before the first argument that is no file, since that may
    /// be a secret.
    pub fn redact(text: &str) -> String {
        let words = words(text);
        let is_public = |(at, word): &(usize, &String)| {
            Path::new(word).is_file() || *at == 0 && program::is_safe_to_display(word)
        };
        let public =
            words.iter().enumerate().take_while(is_public).map(|(_, word)| shell_quote(word));
        let public: Vec<_> = public.collect();
        match public.len() {
            0 => HIDDEN.into(),
            count if count == words.len() => text.into(),
            _ => format!("{} {HIDDEN}", public.join(" ")),
        }
    }

    /// Returns a valid token, and runs the program first if it is due. If that fails or is slow, the last
    /// token is used as long as it is valid. The program is stopped when `is_cancelled` returns true.
    ///
    /// # Errors
    ///
    /// There is no valid token. The text has nothing of the program's output.
    pub fn wait_for_valid_token(
        &self,
        is_cancelled: impl FnMut() -> bool,
    ) -> Result<Token, String> {
        self.wait_for_token(is_cancelled, || self.failure().is_some())
    }

    /// Is like [`token`](Self::token), but never waits long. A slow program keeps running, and a later
    /// call gets its token.
    ///
    /// # Errors
    ///
    /// There is no valid token yet.
    pub fn try_get_token(&self, is_cancelled: impl FnMut() -> bool) -> Result<Token, String> {
        self.wait_for_token(is_cancelled, || false)
    }

    fn wait_for_token(
        &self,
        mut is_cancelled: impl FnMut() -> bool,
        may_wait_longer: impl Fn() -> bool,
    ) -> Result<Token, String> {
        while let Some(elapsed) = self.advance() {
            if is_cancelled() {
                self.stop();
                return Err(self.told("was interrupted"));
            }
            if elapsed > MOST_WAIT && !may_wait_longer() {
                break;
            }
            std::thread::sleep(POLL_EVERY);
        }
        if let Some(failure) = self.failure() {
            return Err(failure);
        }
        let (state, now) = (locked(&self.state), now_ms());
        let life = (state.due_at - now).max(LEAST_PAUSE_MS / 2) * 5 / 4 + LEAST_PAUSE_MS / 2;
        Ok(Token { value: state.token.clone(), lifetime_end_ms: now + life })
    }

    /// Stops the program if it is running.
    pub fn stop(&self) {
        *locked(&self.running) = None;
    }

    /// Starts the program if it is due, and stores its result if it has ended. While it is running, this
    /// returns the time since its start.
    fn advance(&self) -> Option<Duration> {
        let mut running = locked(&self.running);
        if running.is_none() {
            let (mut state, now) = (locked(&self.state), now_ms());
            if now < state.due_at && (state.failure.is_some() || now < state.expires_at) {
                return None;
            }
            // This is the reason if the token expires during the run.
            state.failure.get_or_insert_with(|| self.told("has printed no new token in time"));
            drop(state);
            let started = RunningProgram::start(&self.program, &self.arguments);
            *running = started.map_err(|why| self.store(Err(why))).ok();
        }
        let run = running.as_mut()?;
        let Some(printed) = run.poll(self.timeout).transpose() else {
            return Some(run.started_at.elapsed());
        };
        *running = None;
        self.store(printed.and_then(|printed| output::parse(&printed, now_ms())));
        None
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
        let is_public = Self::redact(&shell_quote(&self.program)) != HIDDEN;
        format!(
            "--token-command: {} {why}",
            escape_invisible(if is_public { &self.program } else { "the program" })
        )
    }

    /// Whether the token expires within some milliseconds, and its renewal has failed so far.
    pub fn is_about_to_expire(&self, within_ms: i64) -> bool {
        let state = locked(&self.state);
        state.failure.is_some() && state.expires_at - now_ms() < within_ms
    }

    /// Returns why there is no valid token, if the program is the reason.
    pub fn failure(&self) -> Option<String> {
        let state = locked(&self.state);
        state.failure.clone().filter(|_| now_ms() >= state.expires_at)
    }

    /// Removes the token from a message, also where librdkafka has cut it off.
    pub(crate) fn redact_token(&self, message: &str) -> String {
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

    fn renew(command: &TokenCommand) {
        locked(&command.state).due_at = 0;
        while locked(&command.state).due_at == 0 {
            assert!(command.wait_for_valid_token(|| false).is_ok());
        }
    }

    #[test]
    fn a_token_is_kept_for_half_of_its_life_and_outlives_a_failing_program() {
        let expiry = now_ms() + 1_000_000;
        let mut command = command(&format!("sh -c 'echo token-$$ {expiry}'"));
        let first = command.wait_for_valid_token(|| false).expect("a token");
        assert!((400_000..=501_000).contains(&((first.lifetime_end_ms - now_ms()) * 4 / 5)));
        assert_eq!(command.wait_for_valid_token(|| false).expect("a token").value, first.value);

        renew(&command);
        let second = command.wait_for_valid_token(|| false).expect("a token").value;
        assert_ne!(second, first.value);

        command.program = "false".into();
        renew(&command);
        assert_eq!(command.wait_for_valid_token(|| false).expect("a token").value, second);
        assert!(command.is_about_to_expire(2_000_000) && !command.is_about_to_expire(1000));
        locked(&command.state).expires_at = 0;
        assert!(
            command
                .wait_for_valid_token(|| false)
                .is_err_and(|why| why.contains("false must succeed"))
        );
    }

    #[test]
    fn a_program_that_still_runs_is_the_reason_for_a_missing_token() {
        let command = command("sleep 600");
        let is_named = || command.failure().is_some_and(|it| it.contains("sleep has printed no"));
        assert!(
            command
                .wait_for_valid_token(is_named)
                .is_err_and(|why| why.ends_with("was interrupted"))
        );
    }

    #[test]
    fn a_renewal_that_hangs_does_not_hold_up_a_client_whose_token_is_valid() {
        let command = command("sleep 600");
        command.store(Ok(("old".into(), now_ms() + 1_000_000)));
        locked(&command.state).due_at = 0;
        assert_eq!(command.wait_for_valid_token(|| false).expect("a token").value, "old");
        let failure = locked(&command.state).failure.clone();
        assert!(failure.is_some_and(|why| why.contains("has printed no new token")));
    }

    #[test]
    fn a_client_that_cannot_wait_leaves_a_slow_program_running() {
        let command = command("sleep 600");
        assert!(
            command.try_get_token(|| false).is_err_and(|why| why.contains("no new token in time"))
        );
        assert!(locked(&command.running).is_some());
    }

    #[test]
    fn a_program_gets_the_signals_that_the_calling_thread_blocks() {
        let as_librdkafka = std::thread::spawn(|| {
            let mut all = std::mem::MaybeUninit::uninit();
            // SAFETY: the first call fills the set, which the second reads.
            unsafe {
                libc::sigfillset(all.as_mut_ptr());
                libc::pthread_sigmask(libc::SIG_SETMASK, all.as_ptr(), std::ptr::null_mut());
            }
            command("sh -c 'kill $$'").wait_for_valid_token(|| false)
        });
        let ran = as_librdkafka.join().expect("the thread ends");
        assert!(ran.is_err_and(|why| why.contains("SIGTERM")));
    }

    #[test]
    fn no_shell_reads_the_arguments() {
        let command = command("echo '$HOME;*' 99999999999");
        assert_eq!(command.wait_for_valid_token(|| false).expect("a token").value, "$HOME;*");
    }

    #[test]
    fn a_token_that_a_broker_repeats_is_removed() {
        let command = command("echo 0123456789abcdefghijklmnop 99999999999");
        assert!(command.wait_for_valid_token(|| false).is_ok());
        assert_eq!(command.redact_token("bad: 0123456789abcdefghi"), "bad: (the token)");
        assert_eq!(command.redact_token("refused"), "refused");
    }

    #[test]
    fn a_report_shows_only_the_program_and_files() {
        for (text, shown) in [
            ("python3 Cargo.toml", "python3 Cargo.toml"),
            ("python3 Cargo.toml --secret a", "python3 Cargo.toml ..."),
            ("SECRET=a ./token", "..."),
            ("echo 'a", "..."),
        ] {
            assert_eq!(TokenCommand::redact(text), shown);
            assert_eq!(TokenCommand::new(shown, Duration::MAX).is_ok(), shown == text);
        }
    }
}
