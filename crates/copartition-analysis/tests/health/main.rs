//! Tests how the commands judge a topic's health, by their JSON documents and exit statuses.
//!
//! A [`history::History`] says who wrote a topic, how and when. `kinds` pins what each command answers
//! for well-known histories. `simulation` draws others, and holds the commands to their `promises`;
//! `harm` says what is true. In `steps`, a `user` follows the printed advice, beside a lagging `consumer`
//! and the log `cleaner`. `procedure` checks the order of the steps.
//! `causes` and `details` check times, shares and sentences, `advice` what a user is told to
//! do, and `expected` the advice of the commands that expect a partitioner. `tenants` has the
//! topics that are placed by a part of the key.

mod advice;
mod causes;
mod cleaner;
mod commands;
mod consumer;
mod details;
mod draw;
mod expected;
mod harm;
mod history;
mod key_form;
mod kinds;
mod procedure;
mod promises;
#[path = "../scale.rs"]
mod scale;
mod simulation;
mod steps;
mod tenants;
mod topic;
mod user;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;
