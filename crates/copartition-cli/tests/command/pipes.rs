//! Tests that `place -` works as a coprocess: a program can send one key through a pipe, and wait
//! for its result before it sends the next.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use crate::copartition;

#[test]
fn place_prints_each_result_before_the_next_key_is_sent() {
    // Each first key resembles the start of another file format, so format detection might wait for
    // more input.
    for first_key in ["Ana Berg", "a,b", "[1,2]", "tenant:6:user:8924", "offset 5"] {
        let mut command = copartition(&["place", "-", "-n", "6", "--format", "ndjson"]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();
        let mut stdin = child.stdin.take().unwrap();
        let stdout = child.stdout.take().unwrap();

        // Another thread reads stdout, so that this thread can wait with a timeout.
        let (sender, results) = mpsc::channel();
        thread::spawn(move || {
            BufReader::new(stdout).lines().try_for_each(|line| sender.send(line.unwrap()))
        });
        for key in [first_key, "api,key,7", "user-3"] {
            writeln!(stdin, "{key}").unwrap();
            let result = results.recv_timeout(Duration::from_secs(60)).unwrap();
            assert_eq!(serde_json::from_str::<serde_json::Value>(&result).unwrap()["key"], key);
        }

        drop(stdin);
        assert!(child.wait().unwrap().success());
    }
}
