//! Checks the partitioner against the expected values in other Kafka clients' own test suites,
//! which are collected in `tests/peers/values.json`.

#![expect(clippy::indexing_slicing, reason = "indexing JSON gives null for a missing field")]

use copartition_rdkafka::Partitioner;
use rdkafka::producer::Partitioner as _;
use serde_json::Value;

const PEER_VALUES_JSON: &str = include_str!("../../../tests/peers/values.json");

#[test]
fn partitions_match_the_clients_own_tests() -> Result<(), Box<dyn std::error::Error>> {
    let peers: Value = serde_json::from_str(PEER_VALUES_JSON)?;
    let mut case_count = 0;
    for set in peers["sets"].as_array().ok_or("no sets")? {
        let name = set["partitioner"].as_str().ok_or("no partitioner")?;
        let partitioner = Partitioner::named(name, "client")?;
        for row in set["rows"].as_array().ok_or("no rows")? {
            let key = row[0].as_str().map(decode_hex).transpose()?;
            for count in set["partitions"].as_array().ok_or("no partitions")? {
                let count = count.as_i64().ok_or("no count")?;
                let count_i32 = i32::try_from(count)?;
                let partition =
                    partitioner.partition("orders", key.as_deref(), count_i32, |_| true);
                let case = format!("{} {} {row} of {count}", set["project"], set["test"]);
                match row[1].as_i64() {
                    // The file stores the value before it is reduced to a partition.
                    Some(unreduced) => {
                        assert_eq!(i64::from(partition), unreduced % count, "{case}")
                    }
                    // The client's test accepts any partition.
                    None => assert!((0..count_i32).contains(&partition), "{case}: {partition}"),
                }
                case_count += 1;
            }
        }
    }
    assert_eq!(case_count, 287);
    assert_eq!(peers["cases"], case_count);
    Ok(())
}

/// Decodes a hex string.
fn decode_hex(hex: &str) -> Result<Vec<u8>, std::num::ParseIntError> {
    let digits: Vec<char> = hex.chars().collect();
    let pairs = digits.chunks(2).map(|pair| pair.iter().collect::<String>());
    pairs.map(|pair| u8::from_str_radix(&pair, 16)).collect()
}
