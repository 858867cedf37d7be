//! Obtains OAUTHBEARER tokens from the user's program, which `--token-command` names.
//!
//! [`TokenCommand`] caches the last token, and runs the program again when half of the token's
//! remaining lifetime has passed. A failed or slow renewal does no harm while that token is valid.

pub(crate) mod output;
mod program;
#[cfg(unix)]
mod watchdog;

use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use copartition_message::{Error, escape_invisible, shell_quote};

use self::program::{RunningProgram, is_safe_to_display};

/// The text that replaces possibly secret arguments when the command is shown in a report.
const PLACEHOLDER: &str = "...";

/// The shortest scheduled time between two runs of the program. Only a new token that expires
/// sooner is renewed sooner. librdkafka checks only once a second whether a token needs renewal.
const MIN_RENEWAL_INTERVAL_MS: i64 = 1000;

/// How long a caller usually waits for a running program. The wait must be short: librdkafka cannot
/// close a client that is waiting, and Python does not handle Ctrl-C while it closes a client.
const MAX_RENEWAL_WAIT: Duration = Duration::from_secs(2);

/// How often a waiting caller checks whether the program has ended.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// A program that prints an OAUTHBEARER token, together with the last token that it has printed.
///
/// Kafka clients with the same settings share one instance, so the program does not run once per
/// client.
pub struct TokenCommand {
    /// The flag that supplied the command, for error messages.
    flag: String,
    program: String,
    arguments: Vec<String>,
    /// How long one run of the program may take.
    timeout: Duration,
    /// The current run of the program, if there is one. Lock this before `state`.
    running: Mutex<Option<RunningProgram>>,
    state: Mutex<TokenState>,
}

/// The cached token, and the outcome of the last renewal. Times are milliseconds since 1970.
#[derive(Default)]
struct TokenState {
    token: String,
    /// The token before `token`. A broker's error may quote it after it was replaced, so it must
    /// still be redacted.
    previous_token: String,
    expires_at_ms: i64,
    /// When the program must run again.
    renew_at_ms: i64,
    /// The reason why the last or current run has not produced a token.
    renewal_error: Option<String>,
}

/// A token in the form that librdkafka takes.
pub struct Token {
    /// The secret text of the token.
    pub value: String,
    /// The expiry to report to librdkafka, in milliseconds since 1970. This is not the real expiry.
    /// librdkafka uses it only to ask for a new token after four fifths of the remaining time, so
    /// it is chosen to make that happen when the program must run again.
    pub lifetime_end_ms: i64,
}

impl TokenCommand {
    /// The flag that usually supplies the command.
    pub(crate) const DEFAULT_FLAG: &str = "--token-command";

    /// Parses a program with its arguments, quoted as for a shell. Each run of the program may take
    /// up to `timeout`.
    ///
    /// # Errors
    ///
    /// The command line is empty, has an unclosed quote, or contains the placeholder that
    /// [`redact`](Self::redact) writes.
    pub fn new(command_line: &str, timeout: Duration) -> Result<Self, Error> {
        Self::from_flag(Self::DEFAULT_FLAG, command_line, timeout)
    }

    /// Parses a command as [`new`](Self::new) does. Its errors name `flag` as its source.
    pub fn from_flag(flag: &str, command_line: &str, timeout: Duration) -> Result<Self, Error> {
        let mut words = split_command_line(command_line).into_iter();
        let program = words.next().ok_or_else(|| {
            format!(
                "{flag} must be a program and its arguments, but it is empty or has an \
                 unclosed quote"
            )
        })?;
        let arguments: Vec<_> = words.collect();

        if program == PLACEHOLDER || arguments.iter().any(|argument| argument == PLACEHOLDER) {
            return Err(Error::new(format_args!(
                "{flag} contains the placeholder \"...\": replace it with your own \
                 arguments, which reports hide because they may be secret"
            )));
        }
        Ok(Self {
            flag: flag.into(),
            program,
            arguments,
            timeout,
            running: Mutex::default(),
            state: Mutex::default(),
        })
    }

    /// Returns a command line as a report may show it. From the first argument that is not an
    /// existing file, the rest is replaced by `...`, because it may be a secret. The whole line is
    /// replaced if the program's name may be a secret too.
    pub fn redact(command_line: &str) -> String {
        let words = split_command_line(command_line);
        let mut public_words = Vec::new();
        for (index, word) in words.iter().enumerate() {
            let is_public = Path::new(word).is_file() || (index == 0 && is_safe_to_display(word));
            if !is_public {
                break;
            }
            public_words.push(shell_quote(word));
        }

        if public_words.is_empty() {
            PLACEHOLDER.into()
        } else if public_words.len() == words.len() {
            command_line.into()
        } else {
            format!("{} {PLACEHOLDER}", public_words.join(" "))
        }
    }

    /// Returns a valid token, and first runs the program if a renewal is due.
    ///
    /// If the program fails or is slow, the cached token is returned as long as it is valid.
    /// Without a valid token, this waits until the program ends. It kills the program as soon as
    /// `is_cancelled` returns true.
    ///
    /// # Errors
    ///
    /// There is no valid token, or the wait was cancelled. The error never quotes the program's
    /// output.
    pub fn wait_for_valid_token(
        &self,
        is_cancelled: impl FnMut() -> bool,
    ) -> Result<Token, String> {
        let has_no_valid_token = || self.failure().is_some();
        self.get_token(is_cancelled, has_no_valid_token)
    }

    /// Returns a valid token like [`wait_for_valid_token`](Self::wait_for_valid_token), but waits
    /// for at most two seconds. A slower program keeps running, and a later call gets its token.
    ///
    /// # Errors
    ///
    /// There is no valid token yet, or the wait was cancelled.
    pub fn try_get_token(&self, is_cancelled: impl FnMut() -> bool) -> Result<Token, String> {
        self.get_token(is_cancelled, || false)
    }

    /// Drives a due renewal, and returns the cached token. Once the program has run for
    /// [`MAX_RENEWAL_WAIT`], this keeps waiting only while `should_keep_waiting` returns true.
    fn get_token(
        &self,
        mut is_cancelled: impl FnMut() -> bool,
        should_keep_waiting: impl Fn() -> bool,
    ) -> Result<Token, String> {
        while let Some(run_time) = self.poll_renewal() {
            if is_cancelled() {
                self.stop();
                return Err(self.error_message("was interrupted"));
            }
            if run_time > MAX_RENEWAL_WAIT && !should_keep_waiting() {
                break;
            }
            std::thread::sleep(POLL_INTERVAL);
        }
        if let Some(error) = self.failure() {
            return Err(error);
        }

        // librdkafka asks again after 4/5 of the reported lifetime, so report 5/4 of the time until
        // the renewal. The margin makes it ask after the renewal is due, and not just before.
        let state = lock(&self.state);
        let now = now_ms();
        let margin_ms = MIN_RENEWAL_INTERVAL_MS / 2;
        let until_renewal_ms = (state.renew_at_ms - now).max(margin_ms);
        let lifetime_ms = until_renewal_ms * 5 / 4 + margin_ms;
        Ok(Token { value: state.token.clone(), lifetime_end_ms: now + lifetime_ms })
    }

    /// Kills the program if it is running.
    pub fn stop(&self) {
        *lock(&self.running) = None;
    }

    /// Starts the program if a renewal is due, and stores its result if it has ended. Returns how
    /// long the program has been running, or `None` if it is not running.
    fn poll_renewal(&self) -> Option<Duration> {
        let mut running = lock(&self.running);
        if running.is_none() {
            let mut state = lock(&self.state);
            if !state.is_renewal_due(now_ms()) {
                return None;
            }
            // This is reported if the cached token expires while the program is still running.
            if state.renewal_error.is_none() {
                state.renewal_error = Some(self.error_message("did not print a new token in time"));
            }
            drop(state);

            match RunningProgram::start(&self.program, &self.arguments) {
                Ok(program) => *running = Some(program),
                Err(error) => self.store_result(Err(error)),
            }
        }

        let program = running.as_mut()?;
        let Some(result) = program.poll(self.timeout).transpose() else {
            return Some(program.started_at.elapsed());
        };
        *running = None;
        self.store_result(result.and_then(|stdout| output::parse(&stdout, now_ms())));
        None
    }

    /// Stores the result of a run, which is a token with its expiry or an error. The next run is
    /// scheduled for when half of the cached token's remaining lifetime has passed.
    fn store_result(&self, result: Result<(String, i64), String>) {
        let mut state = lock(&self.state);
        let now = now_ms();
        match result {
            Ok((token, expires_at_ms)) => {
                state.previous_token = std::mem::replace(&mut state.token, token);
                state.expires_at_ms = expires_at_ms;
                state.renewal_error = None;
            }
            Err(error) => state.renewal_error = Some(self.error_message(&error)),
        }
        let remaining_lifetime_ms = state.expires_at_ms - now;
        state.renew_at_ms = now + (remaining_lifetime_ms / 2).max(MIN_RENEWAL_INTERVAL_MS);
    }

    /// Returns the message `FLAG: PROGRAM PROBLEM`. The program's name is omitted if it
    /// may be a secret.
    fn error_message(&self, problem: &str) -> String {
        let is_name_public = Self::redact(&shell_quote(&self.program)) != PLACEHOLDER;
        let name = if is_name_public { &self.program } else { "the program" };
        format!("{}: {} {problem}", self.flag, escape_invisible(name))
    }

    /// Returns whether the token expires within `within_ms` milliseconds, and its renewal has
    /// failed or has not finished yet.
    pub fn is_about_to_expire(&self, within_ms: i64) -> bool {
        let state = lock(&self.state);
        state.renewal_error.is_some() && state.expires_at_ms - now_ms() < within_ms
    }

    /// Returns the error of the last or current renewal, but only if there is no valid token.
    pub fn failure(&self) -> Option<String> {
        let state = lock(&self.state);
        let has_expired = now_ms() >= state.expires_at_ms;
        if has_expired { state.renewal_error.clone() } else { None }
    }

    /// Replaces the current or previous token in a message, and all text after it, with
    /// `(the token)`. Only a token's start is searched for, because librdkafka may truncate it.
    pub(crate) fn redact_token(&self, message: &str) -> String {
        const PREFIX_BYTES: usize = 16;

        let state = lock(&self.state);
        let mut message = message.to_string();
        for token in [&state.token, &state.previous_token] {
            let prefix = token.get(..PREFIX_BYTES).unwrap_or(token);
            if !prefix.is_empty()
                && let Some(position) = message.find(prefix)
            {
                message.replace_range(position.., "(the token)");
            }
        }
        message
    }
}

impl TokenState {
    /// Returns whether the program must run now. An expired token is renewed ahead of schedule,
    /// unless the last run has failed.
    fn is_renewal_due(&self, now_ms: i64) -> bool {
        now_ms >= self.renew_at_ms || (self.renewal_error.is_none() && now_ms >= self.expires_at_ms)
    }
}

/// Splits a command line into words as a shell does, or returns no words if a quote is not closed.
/// The path of an existing file is one word, even if it has spaces and no quotes.
fn split_command_line(command_line: &str) -> Vec<String> {
    if Path::new(command_line).is_file() {
        return vec![command_line.into()];
    }
    // On Windows, a backslash is a path separator and not an escape character.
    let escaped =
        if cfg!(windows) { command_line.replace('\\', r"\\") } else { command_line.into() };
    shlex::split(&escaped).unwrap_or_default()
}

/// Locks a mutex, even if another thread has panicked while holding it.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns the current time in milliseconds since 1970.
fn now_ms() -> i64 {
    let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since_epoch.as_millis()).unwrap_or_default()
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    fn token_command(command_line: &str) -> TokenCommand {
        TokenCommand::new(command_line, Duration::from_secs(60)).expect("a valid command line")
    }

    /// Returns a valid token, without ever cancelling the wait.
    #[track_caller]
    fn valid_token(command: &TokenCommand) -> Token {
        command.wait_for_valid_token(|| false).expect("a valid token")
    }

    /// Makes a renewal due, and waits until the program has ended.
    fn force_renewal(command: &TokenCommand) {
        lock(&command.state).renew_at_ms = 0;
        while lock(&command.state).renew_at_ms == 0 {
            valid_token(command);
        }
    }

    #[test]
    fn a_token_is_cached_for_half_of_its_lifetime_and_survives_a_failed_renewal() {
        // `$$` makes each run print a different token.
        let expiry = now_ms() + 1_000_000;
        let mut command = token_command(&format!("sh -c 'echo token-$$ {expiry}'"));
        let first = valid_token(&command);
        let librdkafka_renews_in_ms = (first.lifetime_end_ms - now_ms()) * 4 / 5;
        assert!((400_000..=501_000).contains(&librdkafka_renews_in_ms));
        assert_eq!(valid_token(&command).value, first.value);

        force_renewal(&command);
        let second = valid_token(&command);
        assert_ne!(second.value, first.value);

        command.program = "false".into();
        force_renewal(&command);
        assert_eq!(valid_token(&command).value, second.value);
        assert!(command.is_about_to_expire(2_000_000));
        assert!(!command.is_about_to_expire(1000));

        lock(&command.state).expires_at_ms = 0;
        let result = command.wait_for_valid_token(|| false);
        assert!(result.is_err_and(|error| error.contains("false failed (")));
    }

    #[test]
    fn without_a_token_the_failure_names_the_running_program() {
        let command = token_command("sleep 600");
        // The wait is cancelled only once the failure has the expected text.
        let failure_names_program =
            || command.failure().is_some_and(|error| error.contains("sleep did not print a new"));
        let result = command.wait_for_valid_token(failure_names_program);
        assert!(result.is_err_and(|error| error.ends_with("was interrupted")));
    }

    #[test]
    fn a_hanging_renewal_does_not_block_a_client_with_a_valid_token() {
        let command = token_command("sleep 600");
        command.store_result(Ok(("old".into(), now_ms() + 1_000_000)));
        lock(&command.state).renew_at_ms = 0;

        assert_eq!(valid_token(&command).value, "old");
        let renewal_error = lock(&command.state).renewal_error.clone();
        assert!(renewal_error.is_some_and(|error| error.contains("did not print a new token")));
    }

    #[test]
    fn try_get_token_fails_and_leaves_a_slow_program_running() {
        let command = token_command("sleep 600");
        let result = command.try_get_token(|| false);
        assert!(result.is_err_and(|error| error.contains("not print a new token in time")));
        assert!(lock(&command.running).is_some());
    }

    #[test]
    fn the_program_receives_signals_that_the_calling_thread_blocks() {
        // Like librdkafka's threads, this thread blocks all signals.
        let thread = std::thread::spawn(|| {
            let mut all_signals = std::mem::MaybeUninit::uninit();
            // SAFETY: `pthread_sigmask` requires an initialized signal set, and `sigfillset` has
            // initialized `all_signals` by then. The pointer for the old mask may be null.
            unsafe {
                libc::sigfillset(all_signals.as_mut_ptr());
                libc::pthread_sigmask(
                    libc::SIG_SETMASK,
                    all_signals.as_ptr(),
                    std::ptr::null_mut(),
                );
            }
            token_command("sh -c 'kill $$'").wait_for_valid_token(|| false)
        });
        let result = thread.join().expect("the thread does not panic");
        assert!(result.is_err_and(|error| error.contains("SIGTERM")));
    }

    #[test]
    fn arguments_are_not_expanded_by_a_shell() {
        let command = token_command("echo '$HOME;*' 99999999999");
        assert_eq!(valid_token(&command).value, "$HOME;*");
    }

    #[test]
    fn a_truncated_token_in_a_message_is_redacted() {
        let command = token_command("echo 0123456789abcdefghijklmnop 99999999999");
        valid_token(&command);
        assert_eq!(command.redact_token("bad: 0123456789abcdefghi"), "bad: (the token)");
        assert_eq!(command.redact_token("refused"), "refused");
    }

    #[test]
    fn a_redacted_command_shows_only_the_program_and_files_and_cannot_be_run() {
        for (command_line, redacted) in [
            ("python3 Cargo.toml", "python3 Cargo.toml"),
            ("python3 Cargo.toml --secret a", "python3 Cargo.toml ..."),
            ("SECRET=a ./token", "..."),
            ("echo 'a", "..."),
        ] {
            assert_eq!(TokenCommand::redact(command_line), redacted);
            let is_unchanged = redacted == command_line;
            assert_eq!(TokenCommand::new(redacted, Duration::MAX).is_ok(), is_unchanged);
        }
    }
}
