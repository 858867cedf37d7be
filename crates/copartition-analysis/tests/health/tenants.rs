//! Checks topics that are partitioned by tenant: the producer hashes only the text before the colon
//! in keys such as `user7:order-27`.
//!
//! The commands must find that rule and keep it, whoever else writes the topic. Advice to hash the
//! entire key would scatter each tenant's keys.
//!
//! By default, a history has 600 records about 80 entities on 12 partitions, and `entity_count:
//! None` gives each record a new entity. A producer writes the family `user` on the days `0..TODAY`
//! (30 days), with a weight of 100, which is its traffic relative to other producers. Each family
//! has its own entities and 20 tenants, and an entity's tenant is its number modulo 20.

use copartition::resolve;

use crate::history::Placement::{Always, Custom, Random, Rule};
use crate::history::{Growth, History, Producer, TODAY};
use crate::key_form::KeyForm::{Digits, Envelope, WithTenant};

use crate::step::parse_steps;
use crate::support::{JAVA, LIBRDKAFKA, assert_contains, assert_not_contains, identify};
use crate::{TestResult, commands};

/// The name that the commands print for the partitioner of [`BY_TENANT`].
const TENANT_PARTITIONER: &str = "java+before=:";
/// A producer that applies Java's rule to the tenant.
const BY_TENANT: Producer =
    Producer { form: WithTenant, ..Producer::new(Rule("murmur2+before=:")) };

#[test]
fn a_clean_topic_is_healthy_and_gets_no_steps_that_scatter_it() -> TestResult {
    for producers in [vec![BY_TENANT], vec![BY_TENANT, BY_TENANT.form(Digits)]] {
        let topic = History::new(producers).to_topic()?;
        let identified = commands::identify(&topic)?;
        assert_eq!(
            (identified.exit_code, &*identified.text_at("/partitioner")?),
            (0, TENANT_PARTITIONER)
        );

        let verified = commands::verify(&topic)?;
        assert_eq!(
            (verified.exit_code, &*verified.text_at("/written_by")?),
            (1, TENANT_PARTITIONER)
        );
        assert_eq!(parse_steps(&verified.report), []);
    }
    Ok(())
}

#[test]
fn the_newcomer_is_named_and_changed_however_busy_it_is() -> TestResult {
    for (newcomer, rule) in [(JAVA, "murmur2"), (LIBRDKAFKA, "crc32")] {
        for (weight, entity_count) in [(15, Some(80)), (900, Some(80)), (15, None), (900, None)] {
            let newcomer = newcomer.clone().form(WithTenant).weight(weight).days(8..TODAY);
            let identified =
                identify(&History { entity_count, ..History::new([BY_TENANT, newcomer]) })?;
            assert_eq!(identified.text_at("/findings/0/kind")?, "two_partitioners");
            assert_eq!(identified.array_field("/fixes", "rule")?, [rule]);
            assert_eq!(identified.array_field("/fixes", "like")?, [TENANT_PARTITIONER]);
        }
    }
    Ok(())
}

#[test]
fn the_tenant_rule_is_kept_with_three_tenants_or_beside_a_producer_that_ignores_keys() -> TestResult
{
    for (other, tenant_count) in [(Rule("murmur2"), 3), (Random, 20), (Always(0), 20)] {
        let history = History::new([BY_TENANT, Producer::new(other).form(WithTenant).weight(200)]);
        let mut topic =
            History { entity_count: Some(400), record_count: 2000, ..history }.to_topic()?;
        topic.records.retain(|record| record.entity.number % 20 < tenant_count);
        assert_eq!(
            commands::identify(&topic)?.text_at("/partitioner")?,
            TENANT_PARTITIONER,
            "{other:?}"
        );
    }
    Ok(())
}

#[test]
fn growth_is_a_finding_for_tenants_even_if_no_key_repeats() -> TestResult {
    let growth = Some(Growth { old_count: 7, day: 15 });
    let identified =
        identify(&History { growth, entity_count: None, ..History::new([BY_TENANT]) })?;
    assert_eq!(identified.array_field("/findings", "kind")?, ["grown"]);
    Ok(())
}

#[test]
fn compare_changes_the_topic_that_has_the_plain_client() -> TestResult {
    let plain = History { name: "plain", ..History::new([JAVA.form(WithTenant)]) }.to_topic()?;
    let compared = commands::compare(&plain, &History::new([BY_TENANT]).to_topic()?)?;
    assert_eq!(compared.array_len("/comparisons/0/advice")?, 1);
    assert_contains(
        &compared.report,
        &format!("copy plain into a new topic with a producer that matches {TENANT_PARTITIONER}"),
    );
    assert_contains(&compared.report, "follow the steps in docs/tasks/new-topic.md");
    Ok(())
}

#[test]
fn a_rule_that_fits_a_few_keys_of_a_custom_partitioner_is_not_named() -> TestResult {
    let history = History::new([BY_TENANT.weight(20), Producer::new(Custom).family("report")]);
    assert_eq!(identify(&history)?.text_at("/verdict")?, "none");
    Ok(())
}

#[test]
fn the_tenants_of_another_producer_do_not_hide_the_rule() -> TestResult {
    // Each producer has 20 tenants of its own, so the rule predicts only about half of all tenants.
    // For CRC-32, `find_key_part_component` rejects a fit below `MIN_MATCHED_GROUP_FRACTION` (90%)
    // as a possible custom formula, unless the matched tenants have many keys each, as they do
    // here.
    let by_tenant = Producer::new(Rule("crc32+before=:")).form(WithTenant);
    for placement in [Rule("murmur2"), Custom] {
        let other = Producer::new(placement).form(WithTenant).family("report").weight(10);
        let history = History { entity_count: None, ..History::new([by_tenant.clone(), other]) };
        let found = identify(&history)?.text_at("/partitioner")?;
        assert_eq!(found, "librdkafka:consistent_random+before=:", "{placement:?}");
    }
    Ok(())
}

#[test]
fn a_second_tenant_rule_gets_its_own_step() -> TestResult {
    let other = Producer::new(Rule("crc32+before=:")).form(WithTenant).weight(50);
    let report = identify(&History::new([BY_TENANT, other]))?.report;
    assert_contains(
        &report,
        "that use 'librdkafka:consistent_random+before=:' to match 'java+before=:'",
    );
    Ok(())
}

/// Cutting a fixed prefix off keys of one length flips fixed bits of their CRC-32. Using 2 of 4
/// partitions also flips a fixed bit, for the keys that it misplaces. `verify` examines only the
/// misplaced keys, so both explanations fit, and it must prefer the smaller partition count.
#[test]
fn a_producer_with_half_the_count_does_not_seem_to_cut_off_a_prefix() -> TestResult {
    let producers = [LIBRDKAFKA.form(Envelope), LIBRDKAFKA.form(Envelope).stale_count(2)];
    let mut topic = History { partition_count: 4, ..History::new(producers) }.to_topic()?;
    // Keep only the ids with two digits, so that all keys have the same length.
    topic.records.retain(|record| record.entity.number >= 10);

    // Confirm the coincidence: hashing the key after its first comma explains every misplaced
    // record.
    let entire_key = resolve("librdkafka")?.partitioner.rule().ok_or("no rule")?;
    let after_comma = resolve("librdkafka+after=,")?.partitioner.rule().ok_or("no rule")?;
    let mut misplaced_records = 0;
    for record in &topic.records {
        let key = record.key.as_deref().ok_or("no key")?;
        if entire_key.partition(key, topic.partition_count) != record.partition {
            assert_eq!(after_comma.partition(key, topic.partition_count), record.partition);
            misplaced_records += 1;
        }
    }

    let verified =
        commands::run("copartition verify -P librdkafka -b kafka:9092 -t orders", &topic)?;
    assert_eq!(verified.integer_at("/wrong_records")?, misplaced_records);
    assert_eq!(verified.array_field("/elsewhere/parts", "candidates/0/rule")?, ["crc32"]);
    assert_eq!(verified.array_field("/elsewhere/parts", "partitions")?, ["2"]);
    assert_not_contains(&verified.report, "+after");
    Ok(())
}
