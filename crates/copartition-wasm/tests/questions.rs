//! Sends requests through the exports `allocate`, `ask` and `free`, as a WebAssembly runtime would.
//! The crate is compiled natively for these tests.

#![expect(
    clippy::indexing_slicing,
    clippy::unwrap_used,
    reason = "a test should panic if the response lacks a field"
)]

use copartition_wasm::{allocate, ask, free};
use serde_json::{Value, json};

/// The expected partitions come from the real clients, as recorded in `tests/vectors/`.
#[test]
fn explain_groups_clients_by_the_partition_that_they_choose() {
    let request =
        json!({ "explain": { "key": "757365722d33", "key_format": "hex", "partitions": 6 } });
    let response = send_request(&request, b"");

    assert_eq!(response["answer"]["key"], "user-3");
    for (index, partition, client) in [(0, 5, "java"), (1, 0, "librdkafka"), (2, 2, "sarama")] {
        let group = &response["by_partition"][index];
        assert_eq!(group["partition"], partition);
        assert_eq!(group["clients"][0]["names"][0], client);
    }
}

#[test]
fn the_format_json_is_refused_with_both_choices() {
    let request = json!({ "explain": { "key": "{}", "key_format": "json", "partitions": 6 } });
    let response = send_request(&request, b"");
    let error = response["error"].as_str().unwrap();
    assert!(error.contains("json-string for text") && error.contains("JSON already"), "{error}");
}

/// The partition is that of the real Maxwell for the database `shop`.
#[test]
fn explain_takes_the_database_from_a_key_of_maxwell() {
    let key = r#"{"database":"shop","table":"users","pk.id":7}"#;
    let response = send_request(&json!({ "explain": { "key": key, "partitions": 20 } }), b"");
    let partitioners = response["answer"]["answers"].as_array().unwrap();
    let maxwell = partitioners.iter().find(|row| row["partitioner"] == "maxwell").unwrap();
    assert_eq!(maxwell["partition"], 2);
}

#[test]
fn identify_detects_each_common_record_format() {
    let keys_and_partitions = [(1, 2), (2, 2), (3, 5), (4, 1), (5, 4), (6, 5)];
    let lines =
        |format_line: fn((u32, u32)) -> String| keys_and_partitions.map(format_line).concat();

    let comma_separated = lines(|(key, partition)| format!("user-{key},{partition}\n"));
    let space_separated = lines(|(key, partition)| format!("user-{key} {partition}\r\n"));
    let csv_with_header = "partition,key\n".to_owned()
        + &lines(|(key, partition)| format!("{partition},user-{key}\n"));
    let ndjson =
        lines(|(key, partition)| format!("{{\"key\":\"user-{key}\",\"partition\":{partition}}}\n"));
    let kcat_json = lines(|(key, partition)| {
        format!(
            "{{\"topic\":\"a\",\"partition\":{partition},\"offset\":0,\"tstype\":\"create\",\"ts\":1796030514693,\"broker\":1,\"key\":\"user-{key}\",\"payload\":\"\"}}\n"
        )
    });
    let console_consumer =
        lines(|(key, partition)| format!("Partition:{partition}\tuser-{key}\tvalue\n"));

    for (file_name, records) in [
        ("", comma_separated),
        ("pairs.csv", space_separated),
        ("", csv_with_header),
        ("a.ndjson", ndjson),
        ("", kcat_json),
        ("", console_consumer),
    ] {
        let request = json!({ "identify": { "name": file_name } });
        let response = send_request(&request, records.as_bytes());
        assert_eq!(response["answer"]["partitions"], 6, "{records}{response}");
        assert_eq!(response["answer"]["records"], 6, "{records}{response}");
    }
}

/// A key of U+FFFD shows that the tool that exported the records replaced its original bytes.
#[test]
fn split_keys_reports_the_detected_fields_and_is_unsure_if_key_bytes_were_lost() {
    let records =
        "[{\"Key\": \"\\ufffd\", \"Partition\": 1}, {\"Key\": \"\\ufffd\", \"Partition\": 2}]";
    let response = send_request(&json!({ "split-keys": { "name": "a" } }), records.as_bytes());

    assert_eq!(
        response["notes"],
        json!(["a: read as JSON; fields: key in Key, partition in Partition"])
    );
    assert_eq!(response["mood"], "unsure");
    assert!(response["verdict"].as_str().unwrap().contains("lost the key bytes of 2 of 2 records"));
}

#[test]
fn an_invalid_request_gets_an_error_that_names_the_problem() {
    for (request, records, expected_prefix) in [
        (
            json!({ "explain": { "key": "", "partitions": 0 } }),
            "",
            "partition count must be an integer from 1 to 2147483647, got 0",
        ),
        (
            json!({ "explain": { "key": "", "partitions": "many" } }),
            "",
            "partition count must be an integer from 1 to 2147483647, got many",
        ),
        (
            json!({ "plan": { "partitions": 6, "to": -1 } }),
            "",
            "partition count must be an integer from 1 to 2147483647, got -1",
        ),
        (json!({ "explain": { "key": "", "partition": 6 } }), "", "unknown field `partition`"),
        (
            json!({ "identify": { "name": "pasted" } }),
            "user-3,5\nuser-4\n",
            "pasted:2: line must have the format '%k,%p', got \"user-4\"",
        ),
        (json!({ "identify": { "name": "a.txt" } }), "user-3,5\n", "a.txt: cannot tell: "),
    ] {
        let response = send_request(&request, records.as_bytes());
        assert!(response["error"].as_str().unwrap().starts_with(expected_prefix), "{response}");
    }
}

#[test]
fn a_mistyped_partition_of_a_pasted_pair_is_named_by_its_line() {
    let request = json!({ "identify": { "name": "the pasted keys", "partitions": 6 } });
    for prefix in ["user-", "tenant:1:user:"] {
        for empty_lines in [0, 2] {
            let pairs = ["0,1", "1,2", "2,x", "3,4"].map(|pair| format!("{prefix}{pair}\n"));
            let text = "\n".repeat(empty_lines) + &pairs.concat();
            let response = send_request(&request, text.as_bytes());
            let error = response["error"].as_str().unwrap();
            let line = format!(":{}: ", empty_lines + 3);
            assert!(error.contains(&line) && error.contains("2,x"), "{error}");
        }
    }
}

#[test]
fn a_plan_takes_numbers_as_the_bytes_that_their_partitions_show() {
    // These are the partitions of 1000 to 1029 with Java's `LongSerializer`, from kafka-python.
    const PARTITIONS: [u32; 30] = [
        7, 11, 2, 3, 4, 0, 1, 11, 8, 6, 1, 6, 9, 5, 5, 5, 1, 2, 5, 8, 7, 10, 2, 8, 1, 10, 3, 10, 2,
        6,
    ];
    let pairs = (1000..).zip(PARTITIONS).map(|(key, partition)| format!("{key},{partition}\n"));
    let topic = json!({ "name": "the pasted keys", "partitions": 12 });
    let request = json!({ "plan-topic": { "to": 24, "topic": topic } });
    let plan = &send_request(&request, pairs.collect::<String>().as_bytes())["answer"];
    assert_eq!((&plan["passed"], &plan["moved_keys"]), (&json!(true), &json!(15)), "{plan}");
    assert_eq!(plan["moved"][0]["key_hex"], format!("{:016x}", 1000));
}

#[test]
fn only_an_error_that_options_would_resolve_suggests_a_header() {
    for (records, suggests_header) in
        [("a,1\nb,1\nc,3\n", true), ("Partition:1\ta:b\tv\nPartition:2\tc:d\tv\n", false)]
    {
        let request = json!({ "identify": { "name": "a.txt", "partitions": 6 } });
        let response = send_request(&request, records.as_bytes());
        let error = response["error"].as_str().unwrap();
        assert!(error.starts_with("a.txt: cannot tell: "), "{error}");
        assert_eq!(error.contains("give the file a header"), suggests_header, "{error}");
    }
}

/// Passes a request and its records to `ask`, and returns the parsed response.
fn send_request(request: &Value, records: &[u8]) -> Value {
    let request = request.to_string();
    let request_address = copy_to_new_buffer(request.as_bytes());
    let records_address = copy_to_new_buffer(records);

    // SAFETY: `ask` needs two live buffers from `allocate` with their lengths, and both were just
    // allocated. It returns a buffer with a 4-byte length and that many bytes of JSON. Only those
    // bytes are read, and the buffer is freed once, after the last read.
    unsafe {
        let response = ask(request_address, request.len(), records_address, records.len());
        let length = u32::from_le_bytes(response.cast::<[u8; 4]>().read()) as usize;
        let parsed = serde_json::from_slice(std::slice::from_raw_parts(response.add(4), length));
        free(response, 4 + length);
        parsed.unwrap()
    }
}

/// Copies `bytes` into a buffer from `allocate`, and returns the buffer's address.
fn copy_to_new_buffer(bytes: &[u8]) -> *mut u8 {
    let address = allocate(bytes.len());
    // SAFETY: the destination must be writable for `bytes.len()` bytes and must not overlap
    // `bytes`. It is a new allocation of that length.
    unsafe { std::ptr::copy_nonoverlapping(bytes.as_ptr(), address, bytes.len()) };
    address
}
