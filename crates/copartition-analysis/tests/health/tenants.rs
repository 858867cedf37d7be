//! Checks that a rule over a part of the key is found and kept, whoever else writes the topic.

use crate::details::{JAVA, LIBRDKAFKA, assert_says, identify};
use crate::history::Placing::{Always, Custom, Random, Rule};
use crate::history::{Growth, History, Producer, TODAY};
use crate::key_form::KeyForm::{Digits, OfTenant};
use crate::promises::Trial;
use crate::user::steps;
use crate::{Outcome, commands, draw};

const NAME: &str = "java+before=:";
const BY_TENANT: Producer = Producer { form: OfTenant, ..Producer::new(Rule("murmur2+before=:")) };

#[test]
fn a_clean_topic_is_healthy_and_gets_no_steps_that_scatter_it() -> Outcome {
    for producers in [vec![BY_TENANT], vec![BY_TENANT, BY_TENANT.form(Digits)]] {
        let topic = History::of(producers).topic()?;
        let identified = commands::identify(&topic)?;
        assert_eq!((identified.status, &*identified.text("/partitioner")?), (0, NAME));
        let verified = commands::verify(&topic)?;
        assert_eq!((verified.status, &*verified.text("/written_by")?), (1, NAME));
        assert_eq!(steps(&verified.printed), []);
    }
    Ok(())
}

#[test]
fn the_newcomer_is_named_and_changed_however_busy_it_is() -> Outcome {
    for (newcomer, rule) in [(JAVA, "murmur2"), (LIBRDKAFKA, "crc32")] {
        for (share, entities) in [(15, Some(80)), (900, Some(80)), (15, None), (900, None)] {
            let newcomer = newcomer.clone().form(OfTenant).share(share).days(8..TODAY);
            let identified = identify(&History { entities, ..History::of([BY_TENANT, newcomer]) })?;
            assert_eq!(identified.text("/findings/0/kind")?, "two_partitioners");
            assert_eq!(identified.each("/fixes", "rule")?, [rule]);
            assert_eq!(identified.each("/fixes", "like")?, [NAME]);
        }
    }
    Ok(())
}

#[test]
fn the_rule_stays_with_three_tenants_and_beside_a_producer_that_ignores_keys() -> Outcome {
    for (other, tenants) in [(Rule("murmur2"), 3), (Random, 20), (Always(0), 20)] {
        let both = History::of([BY_TENANT, Producer::new(other).form(OfTenant).share(200)]);
        let mut topic = History { entities: Some(400), records: 2000, ..both }.topic()?;
        topic.records.retain(|record| record.entity.number % 20 < tenants);
        assert_eq!(commands::identify(&topic)?.text("/partitioner")?, NAME, "{other:?}");
    }
    Ok(())
}

#[test]
fn a_growth_splits_tenants_although_no_key_repeats() -> Outcome {
    let growth = Some(Growth { from: 7, day: 15 });
    let identified = identify(&History { growth, entities: None, ..History::of([BY_TENANT]) })?;
    assert_eq!(identified.each("/findings", "kind")?, ["grown"]);
    Ok(())
}

#[test]
fn compare_changes_the_topic_that_has_the_plain_client() -> Outcome {
    let plain = History { name: "plain", ..History::of([JAVA.form(OfTenant)]) }.topic()?;
    let compared = commands::compare(&plain, &History::of([BY_TENANT]).topic()?)?;
    assert_eq!(compared.length("/comparisons/0/advice")?, 1);
    assert_says(
        &compared.printed,
        &format!("copy plain into a new topic with a producer that matches {NAME}"),
    );
    assert_says(&compared.printed, "follow the steps in docs/tasks/new-topic.md");
    Ok(())
}

#[test]
fn a_rule_that_fits_a_few_keys_of_a_custom_partitioner_is_not_named() -> Outcome {
    let history = History::of([BY_TENANT.share(20), Producer::new(Custom).family("report")]);
    assert_eq!(identify(&history)?.text("/verdict")?, "none");
    Ok(())
}

#[test]
fn the_tenants_of_another_producer_do_not_hide_the_rule() -> Outcome {
    let found = identify(&draw::history(641))?.text("/partitioner")?;
    assert_eq!(found, "librdkafka:consistent_random+before=:");
    Ok(())
}

#[test]
fn a_second_rule_over_a_part_gets_a_step_of_its_own() -> Outcome {
    let other = Producer::new(Rule("crc32+before=:")).form(OfTenant).share(50);
    let printed = identify(&History::of([BY_TENANT, other]))?.printed;
    assert_says(
        &printed,
        "that use 'librdkafka:consistent_random+before=:' to match 'java+before=:'",
    );
    Ok(())
}

#[test]
fn a_producer_with_half_the_count_does_not_seem_to_cut_off_a_prefix() -> Outcome {
    let history = draw::history(10_938);
    let trial = Trial::run(&history)?;
    assert!(trial.checks.iter().all(|check| check.is_kept || check.budget > 0.0));
    Ok(())
}
