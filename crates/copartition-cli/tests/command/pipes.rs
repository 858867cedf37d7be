//! Talks to `place -` as a program does that waits for each answer.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use crate::copartition;

#[test]
fn each_key_is_answered_before_the_next_one_is_sent() {
    for first in ["Ana Berg", "a,b", "[1,2]", "tenant:6:user:8924", "offset 5"] {
        let mut command = copartition(&["place", "-", "-n", "6", "--format", "ndjson"]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();
        let (mut keys, out) = (child.stdin.take().unwrap(), child.stdout.take().unwrap());
        let (sender, answers) = mpsc::channel();
        thread::spawn(move || {
            BufReader::new(out).lines().try_for_each(|it| sender.send(it.unwrap()))
        });
        for key in [first, "api,key,7", "user-3"] {
            writeln!(keys, "{key}").unwrap();
            let answer = answers.recv_timeout(Duration::from_secs(60)).unwrap();
            assert_eq!(serde_json::from_str::<serde_json::Value>(&answer).unwrap()["key"], key);
        }
        drop(keys);
        assert!(child.wait().unwrap().success());
    }
}
