//! Tests the move from plain Protobuf keys to Confluent's serializer, which puts a schema id and a
//! message index before each key.

use copartition_analysis::{AnalysisResult, Status};

use super::{TestResult, Topic, java_topic};

/// Schema id 7, and the index of the first message type.
const CONFLUENT_PREFIX: [u8; 6] = [0, 0, 0, 0, 7, 0];

/// Returns a topic that has each key first as it is, and then after [`CONFLUENT_PREFIX`].
fn topic_with_both_forms(to_key: impl Fn(u8) -> Vec<u8>) -> TestResult<Topic> {
    let framed = (1..100).map(|id| [CONFLUENT_PREFIX.to_vec(), to_key(id)].concat());
    java_topic((1..100).map(&to_key).chain(framed))
}

/// Returns a message whose field 1 is the string `text`, and whose field 2 is `id`.
fn message(text: &str, id: u8) -> Vec<u8> {
    [&[0x0a, text.len() as u8], text.as_bytes(), &[0x10, id]].concat()
}

#[test]
fn a_plain_message_and_its_framed_copy_are_two_forms() -> TestResult {
    // The messages have 8 bytes, which is the minimum.
    let topic = topic_with_both_forms(|id| message("acme", id))?;
    let split = topic.split_keys()?;
    let statuses = [topic.identify()?.status(), split.status(), topic.verify()?.status()];
    assert_eq!(statuses, [Status::Failed; 3]);

    let pair = split.totals.ids_in_two_forms.first().ok_or("no pair of forms")?;
    let forms: Vec<_> = pair.forms.iter().map(|form| form.description.as_str()).collect();
    assert_eq!((pair.ids, forms), (99, vec!["without a schema id", "with schema id 7"]));
    Ok(())
}

#[test]
fn a_message_of_seven_bytes_is_too_short_to_compare() -> TestResult {
    let topic = topic_with_both_forms(|id| message("abc", id))?;
    assert_eq!(topic.split_keys()?.status(), Status::Passed);
    Ok(())
}

#[test]
fn keys_that_only_start_like_a_message_are_not_compared() -> TestResult {
    type ToKey = fn(u8) -> Vec<u8>;
    let keys: [(&str, ToKey); 4] = [
        ("Avro", |id| [b"\x08acme".as_slice(), &[0x80, 0x80, id]].concat()),
        ("a string that is cut off", |id| [b"\x0a\x07acme\x10".as_slice(), &[id]].concat()),
        ("a gap in the field numbers", |id| [b"\x0a\x04acme\x18".as_slice(), &[id]].concat()),
        ("another wire type", |id| [b"\x0a\x04acme\x15".as_slice(), &[id]].concat()),
    ];
    for (name, to_key) in keys {
        assert_eq!(topic_with_both_forms(to_key)?.split_keys()?.status(), Status::Passed, "{name}");
    }
    Ok(())
}
