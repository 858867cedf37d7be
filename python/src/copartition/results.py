"""The results of topic analysis: a class for each JSON document and each nested object.

Fields have their JSON names, with `_` appended to Python keywords, as in `from_`. A field that is
absent or null in JSON is `None` here.

>>> isinstance(copartition.probe_keys(12), copartition.results.ProbeKeys)
True
"""

# Written by `cargo xtask generate`.

# mypy: disable-error-code=no-any-return

from typing import Literal, TypeAlias

from copartition._result import Answer, Result

__all__ = [
    "ByHand",
    "CandidateRule",
    "ChanceVerdict",
    "Checked",
    "CheckedConfig",
    "Checklist",
    "ClientLikeness",
    "ClientNote",
    "CoPartitioned",
    "Compared",
    "ComparedTopic",
    "Comparison",
    "ComparisonCheck",
    "CountBound",
    "CountChange",
    "CountShare",
    "DecidingKey",
    "DifferentKey",
    "Effect",
    "Explanation",
    "FindingKind",
    "Fix",
    "Flow",
    "FullestPartition",
    "HashChance",
    "HotKey",
    "Identification",
    "Identified",
    "KeyAspect",
    "KeyChoice",
    "KeyFor",
    "KeyHealth",
    "KeyPlace",
    "KeyState",
    "KeyVerdict",
    "KeyWeight",
    "KeylessLoad",
    "KeysFor",
    "KeysOfForm",
    "LoadPattern",
    "LogPosition",
    "LogSpan",
    "MadeFrom",
    "Mismatch",
    "MovedKey",
    "Part",
    "PartitionLoad",
    "PartitionerAnswer",
    "Plan",
    "PlanSide",
    "Policies",
    "PolicyMet",
    "PossibleKey",
    "ProbeKeys",
    "ProducerScope",
    "Remedy",
    "RemedySetting",
    "RuleClient",
    "SameHere",
    "SameRule",
    "ScanState",
    "SettingFinding",
    "ShownKey",
    "SplitKey",
    "SplitKeys",
    "Spread",
    "Tool",
    "TopicFinding",
    "TwoEncodings",
    "Upgrade",
    "Verdict",
    "Verified",
]


ChanceVerdict: TypeAlias = Literal[
    "even",
    "uneven",
    "too_even",
    "too_few_keys",
    "not_by_key",
]
"""The outcome of testing whether keys are spread as a good hash would spread them."""


class HashChance(Result):
    """Whether chance explains that some partitions have more keys than others.

    A hash spreads keys as if at random, so that the number of keys per partition varies by
    chance. Pearson's chi-square test shows how much variation is usual. It counts keys, not
    records, and only keys that decided the partition.
    """

    @property
    def verdict(self) -> ChanceVerdict:
        """The outcome of the test."""
        return self._given["verdict"]

    @property
    def keys(self) -> int:
        """The number of keys tested. Only keys on a single partition are tested, and only a sample
        if there are very many.
        """
        return self._given["keys"]

    @property
    def chi_square(self) -> float | None:
        """Pearson's chi-square statistic; null if no test was made."""
        return self._given["chi_square"]

    @property
    def degrees_of_freedom(self) -> int:
        """The degrees of freedom: the partition count minus one."""
        return self._given["degrees_of_freedom"]

    @property
    def p(self) -> float | None:
        """The p-value: the probability that a good hash spreads this many keys at least as
        unevenly; null if no test was made.
        """
        return self._given["p"]

    @property
    def fewest(self) -> float:
        """The lower end of the range that holds every partition's key count with 95% probability.
        """
        return self._given["fewest"]

    @property
    def most(self) -> float:
        """The upper end of the range that holds every partition's key count with 95% probability.
        """
        return self._given["most"]

    @property
    def used(self) -> int:
        """The number of partitions that have a tested key."""
        return self._given["used"]

    @property
    def expected_used(self) -> float:
        """How many partitions get a key on average when a good hash spreads this many keys, rounded
        to two decimals.
        """
        return self._given["expected_used"]


class KeyWeight(Result):
    """How concentrated the load is on a few keys, regardless of which partitions they are on."""

    @property
    def effective_keys(self) -> float:
        """The number of equally busy keys that would concentrate the load as much. It is the
        squared number of keyed records, divided by the sum of each key's squared record count.
        It is an estimate unless keys_exact is true.
        """
        return self._given["effective_keys"]

    @property
    def heaviest_share(self) -> float:
        """The busiest key's share of all records, from 0 to 1; a lower bound unless keys_exact is
        true.
        """
        return self._given["heaviest_share"]

    @property
    def keys_above_even(self) -> int:
        """The number of keys that each have more records than the average partition. Adding
        partitions cannot fix that. It is a lower bound unless keys_exact is true.
        """
        return self._given["keys_above_even"]

    @property
    def most_even_partitions(self) -> int:
        """The largest partition count at which the busiest key has no more records than the average
        partition; a lower bound unless keys_exact is true.
        """
        return self._given["most_even_partitions"]


class FullestPartition(Result):
    """The partition with the most keyed records. Its excess is split into two factors: having more
    keys, and having busier keys.
    """

    @property
    def partition(self) -> int:
        """The partition number."""
        return self._given["partition"]

    @property
    def times_mean(self) -> float:
        """The partition's keyed records divided by the mean per partition: by_keys times by_weight.
        """
        return self._given["times_mean"]

    @property
    def by_keys(self) -> float:
        """The partition's distinct keys divided by the mean per partition."""
        return self._given["by_keys"]

    @property
    def by_weight(self) -> float:
        """The partition's records per key divided by the topic's; above 1 if its keys are busier.
        """
        return self._given["by_weight"]


class KeylessLoad(Result):
    """The placed records whose partition was not decided by a key: the key is null, or the
    partitioner ignored it.
    """

    @property
    def records(self) -> int:
        """The number of such records."""
        return self._given["records"]

    @property
    def share(self) -> float:
        """Their share of the placed records, from 0 to 1."""
        return self._given["share"]

    @property
    def min(self) -> int:
        """The smallest number of such records on any partition."""
        return self._given["min"]

    @property
    def max(self) -> int:
        """The largest number of such records on any partition."""
        return self._given["max"]


class LoadPattern(Result):
    """A regular pattern in which partitions have records."""

    @property
    def name(self) -> str:
        """The kind of pattern: one_partition or every_nth."""
        return self._given["name"]

    @property
    def first(self) -> int:
        """The first partition that has records."""
        return self._given["first"]

    @property
    def step(self) -> int | None:
        """The distance between partitions that have records, 2 or more; null for one_partition."""
        return self._given["step"]


KeyAspect: TypeAlias = Literal[
    "cardinality",
    "evenness",
    "stability",
    "missing",
    "empty",
    "null_like",
    "encoding",
]
"""A property of a topic's keys that `spread` checks."""


KeyState: TypeAlias = Literal[
    "fine",
    "poor",
    "cannot_tell",
]
"""The outcome of checking one aspect of the keys."""


class KeyHealth(Result):
    """The result of checking one aspect of a topic's keys. Its text never contains a key."""

    @property
    def aspect(self) -> KeyAspect:
        """What was checked."""
        return self._given["aspect"]

    @property
    def state(self) -> KeyState:
        """Whether the check passed."""
        return self._given["state"]

    @property
    def verdict(self) -> str:
        """A description of what was found."""
        return self._given["verdict"]

    @property
    def advice(self) -> str | None:
        """A suggested fix; null if there is nothing to do."""
        return self._given["advice"]


class PartitionLoad(Result):
    """The load of one partition."""

    @property
    def partition(self) -> int:
        """The partition number."""
        return self._given["partition"]

    @property
    def records(self) -> int:
        """The number of records on the partition."""
        return self._given["records"]

    @property
    def share(self) -> float:
        """The partition's share of the placed records, from 0 to 1."""
        return self._given["share"]

    @property
    def keys(self) -> int:
        """The number of distinct keys on the partition; an estimate unless keys_exact is true."""
        return self._given["keys"]

    @property
    def bytes(self) -> int | None:
        """The total size of the keys and values; null unless the input has the size of every value.
        """
        return self._given["bytes"]

    @property
    def keyless(self) -> int:
        """The number of records that were not placed by their key, because the key is null or the
        partitioner ignored it.
        """
        return self._given["keyless"]

    @property
    def records_per_second(self) -> float | None:
        """The partition's records per second between the topic's first_timestamp and
        last_timestamp; null if those are null. It is too low if records of that period have been
        deleted.
        """
        return self._given["records_per_second"]

    @property
    def bytes_per_second(self) -> float | None:
        """The partition's bytes per second; null if the bytes or the timestamps are null."""
        return self._given["bytes_per_second"]


class HotKey(Result):
    """One of the keys with the most records."""

    @property
    def records(self) -> int:
        """The key's record count; a lower bound unless keys_exact is true."""
        return self._given["records"]

    @property
    def share(self) -> float:
        """The key's share of all records, from 0 to 1; a lower bound unless keys_exact is true."""
        return self._given["share"]

    @property
    def lies_on(self) -> list[int]:
        """The partitions that have the key's records, in ascending order. There can be several only
        if the input has partitions. The list is empty if the partitioner leaves the key
        unassigned. It may be incomplete if records_at_most exceeds records.
        """
        return self._given["lies_on"]

    @property
    def records_at_most(self) -> int:
        """An upper bound on the key's record count; equal to records if keys_exact is true."""
        return self._given["records_at_most"]

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class Spread(Answer):
    """The result of `spread`: how records are spread over the partitions, and what causes skew.

    All counts of records are weighted: a row of weight 5 is five records.
    """

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def partitioner(self) -> str:
        """The partitioner that placed the records for which the input has no partition."""
        return self._given["partitioner"]

    @property
    def resolved_to(self) -> str | None:
        """The client that the partitioner's name resolved to; null if a rule was named."""
        return self._given["resolved_to"]

    @property
    def version_note(self) -> str | None:
        """A warning that the result may not hold for the named client, because its version was not
        checked or its name does not say which back end it uses; null otherwise.
        """
        return self._given["version_note"]

    @property
    def rows(self) -> int:
        """The number of input rows, ignoring their weights."""
        return self._given["rows"]

    @property
    def records(self) -> int:
        """All records: placed_records + unassigned_records."""
        return self._given["records"]

    @property
    def placed_records(self) -> int:
        """Records counted on a partition."""
        return self._given["placed_records"]

    @property
    def unassigned_records(self) -> int:
        """Unassigned records: the client chooses their partition when it sends. They are counted on
        no partition.
        """
        return self._given["unassigned_records"]

    @property
    def explicit_records(self) -> int:
        """Placed records whose partition came from the input."""
        return self._given["explicit_records"]

    @property
    def assigned_records(self) -> int:
        """Placed records whose partition the simulated assigner chose."""
        return self._given["assigned_records"]

    @property
    def null_key_records(self) -> int:
        """Records with a null key, whether placed or not."""
        return self._given["null_key_records"]

    @property
    def empty_key_records(self) -> int:
        """Records with an empty key, whether placed or not."""
        return self._given["empty_key_records"]

    @property
    def min(self) -> int:
        """The smallest record count of any partition."""
        return self._given["min"]

    @property
    def max(self) -> int:
        """The largest record count of any partition."""
        return self._given["max"]

    @property
    def mean(self) -> float:
        """placed_records divided by the partition count."""
        return self._given["mean"]

    @property
    def skew(self) -> float | None:
        """max / mean: 1 is even. Null when no record was placed."""
        return self._given["skew"]

    @property
    def assigner(self) -> str:
        """How unassigned records were counted: apart, round-robin, sticky:RECORDS_PER_BATCH or
        builtin:BYTES.
        """
        return self._given["assigner"]

    @property
    def seed(self) -> int:
        """The seed of the assigner's random choices."""
        return self._given["seed"]

    @property
    def keys(self) -> int:
        """The number of distinct keys, including the empty key; an estimate unless keys_exact is
        true.
        """
        return self._given["keys"]

    @property
    def keys_exact(self) -> bool:
        """Whether every distinct key was counted; false if there were too many for the memory
        limit. If it is false, all counts of keys are estimates, as are hash_chance, key_weight,
        hot_keys, and the two factors of fullest. The record counts of the partitions are always
        exact.
        """
        return self._given["keys_exact"]

    @property
    def hash_chance(self) -> HashChance | None:
        """Whether chance explains that some partitions have more keys than others; null if there is
        only one partition, or if no key is on a partition.
        """
        return self._made(HashChance, "hash_chance")

    @property
    def key_weight(self) -> KeyWeight | None:
        """How concentrated the load is on a few keys; null if no record has a key."""
        return self._made(KeyWeight, "key_weight")

    @property
    def fullest(self) -> FullestPartition | None:
        """Whether the fullest partition has more keys or busier keys; null when no record with a
        key was placed.
        """
        return self._made(FullestPartition, "fullest")

    @property
    def keyless(self) -> KeylessLoad | None:
        """The placed records whose partition was not decided by a key; null if there are none."""
        return self._made(KeylessLoad, "keyless")

    @property
    def pattern(self) -> LoadPattern | None:
        """A pattern in which partitions have records; null if there is none."""
        return self._made(LoadPattern, "pattern")

    @property
    def survivors(self) -> float | None:
        """The share of offsets that are missing, from 0 to 1, if the broker says that the topic is
        compacted, and nearly every key has only one record; null otherwise. The counts then
        describe the remaining records, not the records that were sent.
        """
        return self._given["survivors"]

    @property
    def first_timestamp(self) -> int | None:
        """The earliest timestamp of the placed records, in milliseconds since 1970; null if a
        record has no timestamp, or if all timestamps are equal.
        """
        return self._given["first_timestamp"]

    @property
    def last_timestamp(self) -> int | None:
        """The latest timestamp of the placed records; null if first_timestamp is null."""
        return self._given["last_timestamp"]

    @property
    def key_health(self) -> list[KeyHealth]:
        """The results of the key checks, one per aspect."""
        return self._made(KeyHealth, "key_health")

    @property
    def per_partition(self) -> list[PartitionLoad]:
        """One entry per partition, in ascending order."""
        return self._made(PartitionLoad, "per_partition")

    @property
    def hot_keys(self) -> list[HotKey]:
        """The keys with the most records, in descending order of records."""
        return self._made(HotKey, "hot_keys")


Verdict: TypeAlias = Literal[
    "no_keys",
    "too_few",
    "one",
    "several",
    "other_count",
    "other_bytes",
    "by_hand",
    "mixture",
    "constant",
    "round_robin",
    "keys_ignored",
    "none",
]
"""What kind of explanation was found for the partitions of a topic's keys."""


class RuleClient(Result):
    """A client that has a rule."""

    @property
    def client(self) -> str:
        """The client's name."""
        return self._given["client"]

    @property
    def setting(self) -> str | None:
        """The setting's short name; null for the default."""
        return self._given["setting"]

    @property
    def versions(self) -> str:
        """The client versions for which this is true, in words."""
        return self._given["versions"]

    @property
    def usage(self) -> str:
        """How the client uses it: default, setting, retired or port."""
        return self._given["usage"]

    @property
    def partitioner(self) -> str:
        """The name of the partitioner that the client then has."""
        return self._given["partitioner"]


class SameRule(Result):
    """A rule that gives the same partitions as a candidate rule for keys like the topic's."""

    @property
    def rule(self) -> str:
        """The equivalent rule."""
        return self._given["rule"]

    @property
    def part_at(self) -> int | None:
        """A partition count at which the two rules differ, if they agree for every possible key
        with the current count; null if other keys would tell them apart.
        """
        return self._given["part_at"]


class CandidateRule(Result):
    """A rule that explains the keys."""

    @property
    def rule(self) -> str:
        """The rule; the most common one where several give the same partitions for such keys."""
        return self._given["rule"]

    @property
    def usage(self) -> str | None:
        """The most common way in which the rule is used: default, setting, retired or port; null if
        no client is known.
        """
        return self._given["usage"]

    @property
    def clients(self) -> list[RuleClient]:
        """The clients that use it, the most common first."""
        return self._made(RuleClient, "clients")

    @property
    def same_here(self) -> list[SameRule]:
        """Other rules that give the same partitions for keys like these."""
        return self._made(SameRule, "same_here")


class LogPosition(Result):
    """A record's offset and timestamp."""

    @property
    def offset(self) -> int | None:
        """The offset; null if the input has none."""
        return self._given["offset"]

    @property
    def timestamp(self) -> int | None:
        """The record's timestamp in milliseconds since 1970; null if the input has none."""
        return self._given["timestamp"]


class LogSpan(Result):
    """The first and the last of a part's records on one partition."""

    @property
    def partition(self) -> int:
        """The partition."""
        return self._given["partition"]

    @property
    def first(self) -> LogPosition:
        """The part's first record on this partition."""
        return self._made(LogPosition, "first")

    @property
    def last(self) -> LogPosition:
        """The part's last record on this partition."""
        return self._made(LogPosition, "last")


class Part(Result):
    """The records of a topic that one rule explains with one partition count. A topic has several
    parts if several partitioners wrote it, or if its partition count changed.
    """

    @property
    def partitions(self) -> int:
        """The partition count with which the rule fits."""
        return self._given["partitions"]

    @property
    def hashed(self) -> str:
        """Which bytes were hashed: the whole key, or a form of it."""
        return self._given["hashed"]

    @property
    def records(self) -> int:
        """The number of records in this part. In a mixture this is an estimate, because some
        records fit several parts.
        """
        return self._given["records"]

    @property
    def share(self) -> float:
        """This part's fraction of the keyed records, from 0 to 1."""
        return self._given["share"]

    @property
    def since(self) -> int | None:
        """The time of this part's first record in milliseconds since 1970, if it began after the
        other parts; null if it was written from the start, or if the input has no timestamps.
        """
        return self._given["since"]

    @property
    def until(self) -> int | None:
        """The time of this part's last record in milliseconds since 1970, if other parts were
        written clearly later; otherwise null. Its producer may still come back.
        """
        return self._given["until"]

    @property
    def candidates(self) -> list[CandidateRule]:
        """The rules that explain this part, the most common first; more than one if these keys
        cannot decide between them.
        """
        return self._made(CandidateRule, "candidates")

    @property
    def labels(self) -> dict[str, int]:
        """The number of this part's records with each label."""
        return self._given["labels"]

    @property
    def spans(self) -> list[LogSpan]:
        """The offset range, per partition, of the records that no other part explains; empty if the
        input has neither offsets nor timestamps.
        """
        return self._made(LogSpan, "spans")


class ByHand(Result):
    """A custom formula that gives the observed partitions, and that no known client uses."""

    @property
    def of(self) -> str:
        """What the formula takes from the key: number, last_number, first_number, digits, byte_sum,
        byte_xor, first_byte, last_byte, length, hash or part.
        """
        return self._given["of"]

    @property
    def formula(self) -> str:
        """The formula in words, such as `the number in the key % 6`."""
        return self._given["formula"]

    @property
    def rule(self) -> str | None:
        """The client's rule that the formula uses; null if it uses none."""
        return self._given["rule"]

    @property
    def partitioner(self) -> str | None:
        """The formula's partitioner name, such as `java+before=:`, if it is the topic's only
        partitioner; otherwise null.
        """
        return self._given["partitioner"]


class Upgrade(Result):
    """A client that changed its default from one of the topic's rules to another."""

    @property
    def client(self) -> str:
        """The client's name."""
        return self._given["client"]

    @property
    def version(self) -> str:
        """The first version with the new rule."""
        return self._given["version"]

    @property
    def old_rule(self) -> str:
        """The rule of earlier versions."""
        return self._given["old_rule"]

    @property
    def new_rule(self) -> str:
        """The rule from that version on."""
        return self._given["new_rule"]


class RemedySetting(Result):
    """A setting, and the clients that have it."""

    @property
    def written(self) -> str:
        """The setting as it is written."""
        return self._given["written"]

    @property
    def since(self) -> str | None:
        """The first version of these clients that has it; an older one must be updated first. Null
        if all known versions have it.
        """
        return self._given["since"]

    @property
    def condition(self) -> str | None:
        """What else must be true for the client to match, as the words after "only if"; null if the
        setting is enough.
        """
        return self._given["condition"]

    @property
    def clients(self) -> list[str]:
        """The clients that take it."""
        return self._given["clients"]


class Fix(Result):
    """What to set so that clients match another partitioner."""

    @property
    def rule(self) -> str:
        """The rule by which the clients place keys now."""
        return self._given["rule"]

    @property
    def like(self) -> str:
        """The partitioner to match."""
        return self._given["like"]

    @property
    def settings(self) -> list[RemedySetting]:
        """The settings, for the clients that have the rule by default, or else for those that had
        it by default or have a setting for it; the most common first. Empty if no setting does
        this.
        """
        return self._made(RemedySetting, "settings")


class CountBound(Result):
    """The two records of one partition between which the partition count changed.

    Records are ordered by offset, because producers set the timestamps. A producer uses the old
    count until it refreshes its metadata, so the last record with the old count can come after
    the first record with the new count.
    """

    @property
    def partition(self) -> int:
        """The partition."""
        return self._given["partition"]

    @property
    def last_before(self) -> LogPosition | None:
        """The last record that fits only the old count; null if there is none."""
        return self._made(LogPosition, "last_before")

    @property
    def first_after(self) -> LogPosition | None:
        """The first record that fits only the new count; null if there is none."""
        return self._made(LogPosition, "first_after")


class CountChange(Result):
    """An increase of the partition count: partitions were added, or the records were copied from a
    topic with fewer partitions.
    """

    @property
    def from_(self) -> int:
        """The partition count before the change."""
        return self._given["from"]

    @property
    def to(self) -> int:
        """The partition count after the change."""
        return self._given["to"]

    @property
    def bounds(self) -> list[CountBound]:
        """The records just before and after the change on each partition; empty if the input has no
        offsets.
        """
        return self._made(CountBound, "bounds")


class DecidingKey(Result):
    """A key that the candidate rules send to different partitions. Send it with the producer, and
    its partition shows which candidate is right.
    """

    @property
    def key(self) -> str:
        """The key, as text."""
        return self._given["key"]

    @property
    def partitions(self) -> dict[str, int]:
        """The key's partition under each rule, by the rule's name."""
        return self._given["partitions"]


class ShownKey(Result):
    """A key: its bytes, and its text if they are UTF-8. A redacted key has only a digest."""

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class KeysOfForm(Result):
    """The keys of a topic that are serialized in the same way."""

    @property
    def encoding(self) -> str:
        """The encoding: text, int, long, uuid-bytes, uuid-upper, uuid-hex, json (a string in
        quotes), json-object, envelope, struct, schema-id, apicurio, glue, binary, uuid-bytes-le
        (.NET's byte order), trailing-space, trailing-nul, little-endian, utf-16le, utf-16be,
        capitals or leading-zeros.
        """
        return self._given["encoding"]

    @property
    def schema_id(self) -> int | None:
        """The id of the keys' schema in its registry; null if they have none, or if the id is a
        UUID, as in AWS Glue.
        """
        return self._given["schema_id"]

    @property
    def written(self) -> str:
        """A description of what distinguishes these keys from the other form."""
        return self._given["written"]

    @property
    def first_timestamp(self) -> int | None:
        """The time of the first record in milliseconds since 1970; null if the input has no
        timestamps.
        """
        return self._given["first_timestamp"]

    @property
    def last_timestamp(self) -> int | None:
        """The time of the last record in milliseconds since 1970; null if the input has no
        timestamps.
        """
        return self._given["last_timestamp"]

    @property
    def example(self) -> ShownKey | None:
        """One of the keys. The examples of both forms have the same id. Null in a result that lists
        no keys.
        """
        return self._made(ShownKey, "example")


class TwoEncodings(Result):
    """Ids that occur in a topic as two different keys, because their serializer or schema differs.
    """

    @property
    def encoding(self) -> str:
        """The encoding of the newer form, or that of the older form if the newer form is text."""
        return self._given["encoding"]

    @property
    def ids(self) -> int:
        """The number of ids that occur in both forms."""
        return self._given["ids"]

    @property
    def split_ids(self) -> int:
        """How many of these ids have records on more than one partition."""
        return self._given["split_ids"]

    @property
    def undead_ids(self) -> int:
        """How many of these ids have a tombstone under one key, while the other key still has a
        value that is not newer than the tombstone.
        """
        return self._given["undead_ids"]

    @property
    def estimated(self) -> bool:
        """Whether the counts are estimated from a sample of the keys."""
        return self._given["estimated"]

    @property
    def forms(self) -> list[KeysOfForm]:
        """The two forms, the older one first."""
        return self._made(KeysOfForm, "forms")


FindingKind: TypeAlias = Literal[
    "damaged_keys",
    "two_key_forms",
    "two_partitioners",
    "misplaced_records",
    "stale_partition_count",
    "grown",
    "split_keys",
    "split_windows",
    "newest_unread",
    "separate_partitioners",
    "stale_with_unique_keys",
    "pinned_keys",
    "heartbeat_keys",
    "keys_gained_prefix",
    "keys_stopped",
    "ambiguous_schemas",
    "similar_keys",
    "grown_and_idle",
    "grown_without_split",
    "grown_with_unique_keys",
    "dominant_key",
    "constant",
    "skew",
    "unknown_partitioner",
    "key_not_hashed",
    "too_few_keys",
    "too_many_keys",
    "no_keys",
    "empty",
    "own_partitioner",
    "several_fit",
    "split_empty_key",
    "dead_letters",
    "wrong_partition",
    "not_copartitioned",
    "not_checked",
]
"""What can be found in a topic, the worst first."""


ScanState: TypeAlias = Literal[
    "fault",
    "unread",
    "notice",
    "undecided",
    "healthy",
]
"""Whether a topic has a problem."""


class TopicFinding(Result):
    """Something that is wrong with a topic, or deserves attention."""

    @property
    def kind(self) -> FindingKind:
        """What was found."""
        return self._given["kind"]

    @property
    def state(self) -> ScanState:
        """Whether the finding is a fault, a notice or neither."""
        return self._given["state"]

    @property
    def keys(self) -> int:
        """How many of the keys that were read are affected, for example by being split or about to
        move.
        """
        return self._given["keys"]

    @property
    def since(self) -> int | None:
        """When the finding began, in milliseconds since 1970; null if the first records already
        show it, or if that is not known.
        """
        return self._given["since"]

    @property
    def until(self) -> int | None:
        """When its cause ended, in milliseconds since 1970; null unless `ongoing` is false. Old
        records stay where they are.
        """
        return self._given["until"]

    @property
    def ongoing(self) -> bool | None:
        """Whether the cause is still active. It is false only after a silence far longer than the
        cause's longest pause, and null if the records cannot tell.
        """
        return self._given["ongoing"]

    @property
    def last_seen(self) -> int | None:
        """When its cause was last seen, in milliseconds since 1970; null if that is not known."""
        return self._given["last_seen"]

    @property
    def longest_pause(self) -> int | None:
        """An upper bound for the cause's longest pause so far, in milliseconds; null if it is not
        known.
        """
        return self._given["longest_pause"]

    @property
    def estimated(self) -> bool | None:
        """True if `keys` is estimated from a sample; otherwise absent."""
        return self._given.get("estimated")


class Tool(Result):
    """A tool whose records look like the topic's, and which can hash something other than the key.
    """

    @property
    def client(self) -> str:
        """The client's name."""
        return self._given["client"]

    @property
    def hashed_input(self) -> str:
        """What the tool hashes, such as database: with the partitioner that fits, or else with the
        tool's usual setting.
        """
        return self._given["hashed_input"]

    @property
    def input_setting(self) -> str | None:
        """The tool's setting that chooses what is hashed."""
        return self._given["input_setting"]

    @property
    def partitioner(self) -> str | None:
        """The tool's partitioner that explains every key; null if none does, or if the keys do not
        contain what is hashed.
        """
        return self._given["partitioner"]


class Identified(Answer):
    """Which partitioners wrote a topic, since when, and what to set so that all agree."""

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def passed(self) -> bool | None:
        """Whether one known partitioner explains the topic, and the topic has no fault. Null if
        there are too few or too many keys to tell, or if records could not be read.
        """
        return self._given.get("passed", self._passed or None)

    @property
    def partitioner(self) -> str | None:
        """The partitioner that new producers should match, as a name that every function accepts.
        If the producers disagree, it is the one that the fixes set. Null if none is known.
        """
        return self._given["partitioner"]

    @property
    def records(self) -> int:
        """The number of records read."""
        return self._given["records"]

    @property
    def null_key_records(self) -> int:
        """The number of records with a null key."""
        return self._given["null_key_records"]

    @property
    def empty_key_records(self) -> int:
        """The number of records with an empty key. They are not used, because clients that agree on
        all other keys can differ on the empty key.
        """
        return self._given["empty_key_records"]

    @property
    def sampled(self) -> bool:
        """Whether only a sample of the keys was read or stored. Every record that was read is still
        counted.
        """
        return self._given["sampled"]

    @property
    def verdict(self) -> Verdict:
        """The kind of explanation that was found."""
        return self._given["verdict"]

    @property
    def sentence(self) -> str:
        """The verdict in one sentence."""
        return self._given["sentence"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def keys(self) -> int:
        """The number of distinct keys. The empty key is excluded, because clients that agree on all
        other keys can differ on it.
        """
        return self._given["keys"]

    @property
    def split_keys(self) -> int:
        """How many of these keys are on more than one partition."""
        return self._given["split_keys"]

    @property
    def chance(self) -> float:
        """The p-value, from 0 to 1: the probability that keys fit a known partitioner this well by
        coincidence. It is 0 if the result names no partitioner.
        """
        return self._given["chance"]

    @property
    def unexplained_share(self) -> float:
        """The share of the keyed records that no part explains, from 0 to 1."""
        return self._given["unexplained_share"]

    @property
    def parts(self) -> list[Part]:
        """The groups of records that one rule explains each, the largest first. A mixture has
        several. Empty if no known partitioner fits.
        """
        return self._made(Part, "parts")

    @property
    def by_hand(self) -> ByHand | None:
        """A custom formula that no client uses and that gives the right partitions; null if none
        was found. If `parts` is not empty, the formula explains as many keys as they do, and
        these keys cannot decide between them unless the formula has a `partitioner`.
        """
        return self._made(ByHand, "by_hand")

    @property
    def upgrade(self) -> Upgrade | None:
        """A client whose upgrade explains two of the parts, so that it may be the only producer;
        null if there is none.
        """
        return self._made(Upgrade, "upgrade")

    @property
    def fixes(self) -> list[Fix]:
        """The settings that make all producers agree. Empty if they already agree, or if their keys
        repeat but no key is shared between them.
        """
        return self._made(Fix, "fixes")

    @property
    def changes(self) -> list[CountChange]:
        """The changes of the topic's partition count, the earliest first."""
        return self._made(CountChange, "changes")

    @property
    def deciding_keys(self) -> list[DecidingKey]:
        """Keys that would decide between the candidates; empty unless several fit."""
        return self._made(DecidingKey, "deciding_keys")

    @property
    def keys_moved_by_fixes(self) -> int:
        """The number of keys that are not split now and that the fixes would move. Copying the
        topic moves their old records with them. It is an estimate if `sampled` is true.
        """
        return self._given["keys_moved_by_fixes"]

    @property
    def two_encodings(self) -> list[TwoEncodings]:
        """The ids that are serialized in two ways, so that Kafka treats each as two keys."""
        return self._made(TwoEncodings, "two_encodings")

    @property
    def two_spellings(self) -> list[TwoEncodings]:
        """The ids that differ only in letter case or in leading zeros. That may be intentional, so
        it is not a fault.
        """
        return self._made(TwoEncodings, "two_spellings")

    @property
    def split_inner_keys(self) -> int:
        """For an internal topic, such as one with windowed keys: the number of inner keys whose
        records are on more than one partition.
        """
        return self._given["split_inner_keys"]

    @property
    def keeps_source_partitions(self) -> bool:
        """Whether it is a dead-letter topic whose records keep their source's partition. Then
        several partitioners, or another partition count, are no fault.
        """
        return self._given["keeps_source_partitions"]

    @property
    def findings(self) -> list[TopicFinding]:
        """What is wrong with the topic or deserves attention, the most urgent first."""
        return self._made(TopicFinding, "findings")

    @property
    def keys_estimated(self) -> bool | None:
        """True if `keys` and `split_keys` are estimates, because there were too many keys;
        otherwise absent.
        """
        return self._given.get("keys_estimated")

    @property
    def shares_estimated(self) -> bool | None:
        """True if keys were sampled, and the records, shares and times of the parts are estimates,
        for example because some records fit several parts; otherwise absent.
        """
        return self._given.get("shares_estimated")

    @property
    def tool(self) -> Tool | None:
        """The tool whose records look like these, if no rule explains the keys themselves;
        otherwise absent.
        """
        return self._made(Tool, "tool")


class KeyPlace(Result):
    """The records of a split key on one partition."""

    @property
    def partition(self) -> int:
        """The partition."""
        return self._given["partition"]

    @property
    def records(self) -> int:
        """The key's records there."""
        return self._given["records"]

    @property
    def last_offset(self) -> int | None:
        """The offset of the last of them; null if the input does not provide it."""
        return self._given["last_offset"]

    @property
    def last_timestamp(self) -> int | None:
        """The time of the last of them in milliseconds since 1970; null if the input does not
        provide it.
        """
        return self._given["last_timestamp"]

    @property
    def last_is_tombstone(self) -> bool | None:
        """Whether the last of them is a tombstone; null if the input does not provide it."""
        return self._given["last_is_tombstone"]

    @property
    def partial(self) -> bool | None:
        """True if the key was stored only once it was split. `records` is then a lower bound, and
        the offset may be null. Otherwise absent.
        """
        return self._given.get("partial")


class SplitKey(Result):
    """A key on more than one partition."""

    @property
    def undead(self) -> bool:
        """Whether its newest record is a tombstone, while another partition still has a value.
        False if the timestamps do not show which is newer.
        """
        return self._given["undead"]

    @property
    def lies_on(self) -> list[KeyPlace]:
        """Its records on each partition, in the order of the partitions."""
        return self._made(KeyPlace, "lies_on")

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class SplitKeys(Answer):
    """The keys that are on more than one partition: their order is lost, a join finds a part of
    their records, and compaction keeps a value on each.
    """

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def records(self) -> int:
        """The number of records read."""
        return self._given["records"]

    @property
    def null_key_records(self) -> int:
        """The number of records with a null key."""
        return self._given["null_key_records"]

    @property
    def sampled(self) -> bool:
        """Whether only a sample of the keys was read or stored. Every record that was read is still
        counted.
        """
        return self._given["sampled"]

    @property
    def misplaced_records(self) -> int | None:
        """If keys were sampled: the number of all records that deviate from the rule that fits the
        others. If it is 0, no key is split. Null if it is not known.
        """
        return self._given["misplaced_records"]

    @property
    def keys(self) -> int:
        """The number of distinct keys checked, including the empty key."""
        return self._given["keys"]

    @property
    def split_keys(self) -> int:
        """The number of keys on more than one partition."""
        return self._given["split_keys"]

    @property
    def undead_keys(self) -> int:
        """The number of split keys that have a tombstone on one partition, but still an older value
        on another.
        """
        return self._given["undead_keys"]

    @property
    def undecided_keys(self) -> int | None:
        """The number of split keys that have a tombstone on one partition and a value on another,
        with timestamps that are missing or equal. The tombstone may have had no effect.
        """
        return self._given.get("undecided_keys")

    @property
    def two_encodings(self) -> list[TwoEncodings]:
        """The ids that are serialized in two ways, so that Kafka treats each as two keys."""
        return self._made(TwoEncodings, "two_encodings")

    @property
    def two_spellings(self) -> list[TwoEncodings]:
        """The ids that differ only in letter case or in leading zeros. That may be intentional, so
        it is not a fault.
        """
        return self._made(TwoEncodings, "two_spellings")

    @property
    def split_inner_keys(self) -> int:
        """For an internal topic, such as one with windowed keys: the number of inner keys whose
        records are on more than one partition.
        """
        return self._given["split_inner_keys"]

    @property
    def passed(self) -> bool | None:
        """Whether the check found no fault, such as a split key or an id in two encodings; null if
        it cannot tell.
        """
        return self._given["passed"]

    @property
    def split(self) -> list[SplitKey]:
        """The keys on more than one partition, in ascending order of their bytes."""
        return self._made(SplitKey, "split")

    @property
    def keys_estimated(self) -> bool | None:
        """True if `keys` and `split_keys` are estimates, because there were too many keys;
        otherwise absent.
        """
        return self._given.get("keys_estimated")

    @property
    def split_sampled(self) -> bool | None:
        """True if `split` lists only a sample of the split keys, from which `undead_keys` and
        `undecided_keys` are estimated; otherwise absent.
        """
        return self._given.get("split_sampled")


class Mismatch(Result):
    """A record on a wrong partition."""

    @property
    def source(self) -> str:
        """The name of the file or topic that has the record."""
        return self._given["source"]

    @property
    def line(self) -> int:
        """The line in the file, from 1; in a topic the offset; for records from a program their
        index, from 0.
        """
        return self._given["line"]

    @property
    def offset(self) -> int | None:
        """The record's offset; null if the input does not provide it."""
        return self._given["offset"]

    @property
    def timestamp(self) -> int | None:
        """The record's time in milliseconds since 1970; null if the input does not provide it."""
        return self._given["timestamp"]

    @property
    def partition(self) -> int:
        """The partition that the record is on."""
        return self._given["partition"]

    @property
    def wanted(self) -> list[int]:
        """Where it should be: one partition, or one for each partition count that the topic may
        have had then. Empty if the client refuses such a record.
        """
        return self._given["wanted"]

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class Identification(Result):
    """The partitioners that explain the partitions of a topic's keys."""

    @property
    def verdict(self) -> Verdict:
        """The kind of explanation that was found."""
        return self._given["verdict"]

    @property
    def sentence(self) -> str:
        """The verdict in one sentence."""
        return self._given["sentence"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def keys(self) -> int:
        """The number of distinct keys. The empty key is excluded, because clients that agree on all
        other keys can differ on it.
        """
        return self._given["keys"]

    @property
    def split_keys(self) -> int:
        """How many of these keys are on more than one partition."""
        return self._given["split_keys"]

    @property
    def chance(self) -> float:
        """The p-value, from 0 to 1: the probability that keys fit a known partitioner this well by
        coincidence. It is 0 if the result names no partitioner.
        """
        return self._given["chance"]

    @property
    def unexplained_share(self) -> float:
        """The share of the keyed records that no part explains, from 0 to 1."""
        return self._given["unexplained_share"]

    @property
    def parts(self) -> list[Part]:
        """The groups of records that one rule explains each, the largest first. A mixture has
        several. Empty if no known partitioner fits.
        """
        return self._made(Part, "parts")

    @property
    def by_hand(self) -> ByHand | None:
        """A custom formula that no client uses and that gives the right partitions; null if none
        was found. If `parts` is not empty, the formula explains as many keys as they do, and
        these keys cannot decide between them unless the formula has a `partitioner`.
        """
        return self._made(ByHand, "by_hand")

    @property
    def upgrade(self) -> Upgrade | None:
        """A client whose upgrade explains two of the parts, so that it may be the only producer;
        null if there is none.
        """
        return self._made(Upgrade, "upgrade")

    @property
    def fixes(self) -> list[Fix]:
        """The settings that make all producers agree. Empty if they already agree, or if their keys
        repeat but no key is shared between them.
        """
        return self._made(Fix, "fixes")

    @property
    def changes(self) -> list[CountChange]:
        """The changes of the topic's partition count, the earliest first."""
        return self._made(CountChange, "changes")

    @property
    def deciding_keys(self) -> list[DecidingKey]:
        """Keys that would decide between the candidates; empty unless several fit."""
        return self._made(DecidingKey, "deciding_keys")

    @property
    def keys_estimated(self) -> bool | None:
        """True if `keys` and `split_keys` are estimates, because there were too many keys;
        otherwise absent.
        """
        return self._given.get("keys_estimated")

    @property
    def shares_estimated(self) -> bool | None:
        """True if keys were sampled, and the records, shares and times of the parts are estimates,
        for example because some records fit several parts; otherwise absent.
        """
        return self._given.get("shares_estimated")

    @property
    def tool(self) -> Tool | None:
        """The tool whose records look like these, if no rule explains the keys themselves;
        otherwise absent.
        """
        return self._made(Tool, "tool")


class Verified(Answer):
    """Whether records are where a partitioner puts them."""

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def partitioner(self) -> str:
        """The partitioner that records were checked against."""
        return self._given["partitioner"]

    @property
    def resolved_to(self) -> str | None:
        """The client that its name was resolved to; null where a rule was named."""
        return self._given["resolved_to"]

    @property
    def version_note(self) -> str | None:
        """A warning if the result may be wrong for the named client: its version was not checked,
        or the name does not determine the tool's back end. Otherwise null.
        """
        return self._given["version_note"]

    @property
    def partitions(self) -> list[int]:
        """The topic's partition counts, the oldest first."""
        return self._given["partitions"]

    @property
    def records(self) -> int:
        """The number of records checked."""
        return self._given["records"]

    @property
    def right_records(self) -> int:
        """The number of records on the right partition."""
        return self._given["right_records"]

    @property
    def wrong_records(self) -> int:
        """The number of records on a wrong partition."""
        return self._given["wrong_records"]

    @property
    def unassigned_records(self) -> int:
        """The unassigned records, for which every partition is right, and those whose key does not
        contain what the partitioner hashes.
        """
        return self._given["unassigned_records"]

    @property
    def keys(self) -> int:
        """The number of distinct keys checked."""
        return self._given["keys"]

    @property
    def passed(self) -> bool | None:
        """Whether the wrong records, together with the split ids of `two_encodings`, are within the
        limit. Null if too few keys were checked, if records could not be read, if the keys seem
        to be decoded, or if a history without times may hide a stale partition count. Also null
        for a fault of the keys that may be intended, such as two schemas side by side.
        """
        return self._given["passed"]

    @property
    def hashed(self) -> str:
        """Which bytes were hashed: itself for the whole key, or the form of one of Kafka's own
        topics.
        """
        return self._given["hashed"]

    @property
    def forwarded_records(self) -> int:
        """The right records of a dead-letter topic that keep the partition of their source."""
        return self._given["forwarded_records"]

    @property
    def null_key_records(self) -> int:
        """The number of records with a null key. Most partitioners leave them unassigned."""
        return self._given["null_key_records"]

    @property
    def mismatches(self) -> list[Mismatch]:
        """The first records that are on a wrong partition."""
        return self._made(Mismatch, "mismatches")

    @property
    def elsewhere(self) -> Identification | None:
        """The partitioners that explain the wrong records; null if no record is wrong, or if a log
        passes and its doubtful lines leave the partitioners open.
        """
        return self._made(Identification, "elsewhere")

    @property
    def fixes(self) -> list[Fix]:
        """The settings with which their producers match the partitioner; empty if no record is
        wrong, or if it is not known which partitioner wrote them.
        """
        return self._made(Fix, "fixes")

    @property
    def written_by(self) -> str | None:
        """The other partitioner that wrote the whole topic, which is then consistent in itself;
        null if there is none, or if only a part of the topic was checked.
        """
        return self._given["written_by"]

    @property
    def two_encodings(self) -> list[TwoEncodings]:
        """The ids that are written in two ways. Those on two partitions count towards the limit of
        wrong records.
        """
        return self._made(TwoEncodings, "two_encodings")

    @property
    def two_spellings(self) -> list[TwoEncodings]:
        """The ids that differ only in letter case or in leading zeros. That may be intentional, so
        it is not a fault.
        """
        return self._made(TwoEncodings, "two_spellings")

    @property
    def keys_estimated(self) -> bool | None:
        """True if `keys` is an estimate, because there were too many keys; otherwise absent."""
        return self._given.get("keys_estimated")

    @property
    def older_records(self) -> int | None:
        """The number of records before `since`, which were left out. Absent without `since`, and
        for a live topic, where they are not counted.
        """
        return self._given.get("older_records")

    @property
    def suggested_key_format(self) -> str | None:
        """The key format to check again with, such as long, if `passed` is null because the keys
        seem to have been decoded to text; otherwise absent.
        """
        return self._given.get("suggested_key_format")

    @property
    def undated_records(self) -> int | None:
        """The number of right records that fit only an earlier partition count, and have no
        timestamp to compare with the history's time. Absent if there are none.
        """
        return self._given.get("undated_records")


class KeyFor(Result):
    """A key that was made for a partition."""

    @property
    def key(self) -> str:
        """The key as text."""
        return self._given["key"]

    @property
    def key_hex(self) -> str:
        """Its bytes in lower-case hexadecimal."""
        return self._given["key_hex"]

    @property
    def partition(self) -> int:
        """Where the partitioner puts it."""
        return self._given["partition"]

    @property
    def key_bytes(self) -> bytes:
        """The key's bytes."""
        return bytes.fromhex(self.key_hex)


class KeysFor(Answer):
    """Keys that a partitioner puts on the requested partitions."""

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def partitioner(self) -> str:
        """The partitioner that the keys were made for."""
        return self._given["partitioner"]

    @property
    def version_note(self) -> str | None:
        """A warning if the result may be wrong for the named client: its version was not checked,
        or the name does not determine the tool's back end. Otherwise null.
        """
        return self._given["version_note"]

    @property
    def keys(self) -> list[KeyFor]:
        """The keys, in the order of the wanted partitions; fewer than wanted if no more were found.
        """
        return self._made(KeyFor, "keys")


class ProbeKeys(Answer):
    """Test keys: a service sends them, and their partitions show which partitioner it uses."""

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def partitioner(self) -> str | None:
        """Always null: the keys are not made for one partitioner."""
        return self._given["partitioner"]

    @property
    def keys(self) -> list[DecidingKey]:
        """The keys, and where each rule puts them."""
        return self._made(DecidingKey, "keys")


class ComparedTopic(Result):
    """A summary of one compared topic."""

    @property
    def name(self) -> str:
        """The topic's name in this result."""
        return self._given["name"]

    @property
    def input(self) -> str:
        """The file or topic as the user specified it."""
        return self._given["input"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def records(self) -> int:
        """The number of records read."""
        return self._given["records"]

    @property
    def null_key_records(self) -> int:
        """The number of records with a null key."""
        return self._given["null_key_records"]

    @property
    def keys(self) -> int:
        """The number of distinct keys, including the empty key."""
        return self._given["keys"]

    @property
    def sampled(self) -> bool:
        """Whether only a sample of the keys was read or stored, so that not every different key can
        be listed.
        """
        return self._given["sampled"]

    @property
    def verdict(self) -> Verdict:
        """The verdict of `identify` for this topic."""
        return self._given["verdict"]

    @property
    def rules(self) -> list[str]:
        """The rules that explain the partitions of its keys."""
        return self._given["rules"]

    @property
    def findings(self) -> list[TopicFinding]:
        """The faults and notices that `identify` reports for this topic alone."""
        return self._made(TopicFinding, "findings")

    @property
    def keys_estimated(self) -> bool | None:
        """True if `keys` is an estimate, because there were too many keys; otherwise absent."""
        return self._given.get("keys_estimated")


CoPartitioned: TypeAlias = Literal[
    "yes",
    "no",
    "not_tested",
]
"""The verdict of a comparison."""


Checked: TypeAlias = Literal[
    "count",
    "partitioner",
    "key_bytes",
    "shared_keys",
    "split_keys",
    "empty_key",
]
"""The conditions that co-partitioned topics must meet."""


class ComparisonCheck(Result):
    """One condition for co-partitioned topics."""

    @property
    def check(self) -> Checked:
        """What was checked."""
        return self._given["check"]

    @property
    def fine(self) -> bool | None:
        """Whether the check passed; null if the records cannot decide."""
        return self._given["fine"]

    @property
    def found(self) -> str:
        """A description of what the check found."""
        return self._given["found"]


class DifferentKey(Result):
    """A key that is not on the same single partition in both topics."""

    @property
    def one_lies_on(self) -> list[int]:
        """Its partitions in the first topic, ascending."""
        return self._given["one_lies_on"]

    @property
    def other_lies_on(self) -> list[int]:
        """Its partitions in the other topic, ascending."""
        return self._given["other_lies_on"]

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class Remedy(Result):
    """Settings with which the producers of a topic match another partitioner."""

    @property
    def topic(self) -> str:
        """The topic's name."""
        return self._given["topic"]

    @property
    def rule(self) -> str:
        """The rule that its producers use now."""
        return self._given["rule"]

    @property
    def like(self) -> str:
        """The partitioner to match."""
        return self._given["like"]

    @property
    def settings(self) -> list[RemedySetting]:
        """The settings that switch from `rule` to `like`, the most common client first. They cover
        the clients that use `rule` by default, or else those that once did or that offer it as a
        setting. Empty if no setting can do this.
        """
        return self._made(RemedySetting, "settings")


class Comparison(Result):
    """How two topics compare."""

    @property
    def one(self) -> str:
        """The first topic's name."""
        return self._given["one"]

    @property
    def other(self) -> str:
        """The other topic's name."""
        return self._given["other"]

    @property
    def copartitioned(self) -> CoPartitioned:
        """Whether the two topics are co-partitioned."""
        return self._given["copartitioned"]

    @property
    def sentence(self) -> str:
        """The verdict in one sentence."""
        return self._given["sentence"]

    @property
    def checks(self) -> list[ComparisonCheck]:
        """The individual checks and their outcomes."""
        return self._made(ComparisonCheck, "checks")

    @property
    def shared_keys(self) -> int:
        """The number of non-empty keys that are in both topics."""
        return self._given["shared_keys"]

    @property
    def same_partition_keys(self) -> int:
        """The number of shared keys that are on the same single partition in both topics."""
        return self._given["same_partition_keys"]

    @property
    def split_keys(self) -> int:
        """The number of shared keys that are on more than one partition of a topic."""
        return self._given["split_keys"]

    @property
    def different_keys(self) -> list[DifferentKey]:
        """The first keys that are not on the same single partition in both topics, in ascending
        order of their bytes; may include the empty key.
        """
        return self._made(DifferentKey, "different_keys")

    @property
    def remedies(self) -> list[Remedy]:
        """Settings with which the producers of one topic match those of the other."""
        return self._made(Remedy, "remedies")

    @property
    def advice(self) -> list[str]:
        """What else can be done, in sentences."""
        return self._given["advice"]

    @property
    def not_checked(self) -> list[str]:
        """What a comparison of keys and partitions cannot show, in sentences."""
        return self._given["not_checked"]

    @property
    def keys_estimated(self) -> bool | None:
        """True if `shared_keys`, `same_partition_keys` and `split_keys` come from a sample of the
        keys; otherwise absent.
        """
        return self._given.get("keys_estimated")


class Compared(Answer):
    """Whether topics are co-partitioned: whether each shared key is on the same partition of both.
    Joins, merges and mirrors need this.
    """

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def passed(self) -> bool | None:
        """Whether all topics are co-partitioned with the first. Null if no comparison failed, but
        one could not be decided.
        """
        return self._given.get("passed", self._passed or None)

    @property
    def topics(self) -> list[ComparedTopic]:
        """The topics, in the given order."""
        return self._made(ComparedTopic, "topics")

    @property
    def comparisons(self) -> list[Comparison]:
        """The first topic, compared with each of the others."""
        return self._made(Comparison, "comparisons")


class PlanSide(Result):
    """The partition count and the partitioner on one side of a change."""

    @property
    def partitions(self) -> int:
        """The partition count."""
        return self._given["partitions"]

    @property
    def partitioner(self) -> str:
        """The partitioner's name."""
        return self._given["partitioner"]

    @property
    def resolved_to(self) -> str | None:
        """The client that the requested name was resolved to; null if the name was that of a rule.
        """
        return self._given["resolved_to"]

    @property
    def version_note(self) -> str | None:
        """A warning that the result may be wrong, because the client's version was not checked or
        its name does not say which back end the tool uses. Null if there is no such warning.
        """
        return self._given["version_note"]


class PolicyMet(Result):
    """A partitioner's policy for null keys or for empty keys, and the outcome of that policy."""

    @property
    def policy(self) -> str:
        """The policy, such as hashed or sticky."""
        return self._given["policy"]

    @property
    def placement(self) -> str:
        """The outcome: partition, unassigned or refused."""
        return self._given["placement"]

    @property
    def partition(self) -> int | None:
        """The partition; null if none is assigned."""
        return self._given["partition"]


class Policies(Result):
    """Where records with a null key, or with an empty key, go before and after the change."""

    @property
    def from_(self) -> PolicyMet:
        """The policy and its outcome before the change."""
        return self._made(PolicyMet, "from")

    @property
    def to(self) -> PolicyMet:
        """The policy and its outcome after the change."""
        return self._made(PolicyMet, "to")


class CountShare(Result):
    """An alternative partition count, and the share of keys that a change to it would move."""

    @property
    def partitions(self) -> int:
        """The partition count."""
        return self._given["partitions"]

    @property
    def expected_share(self) -> float:
        """The share of all possible keys that would move, from 0 to 1."""
        return self._given["expected_share"]


class Checklist(Result):
    """The steps for making the change to one kind of topic."""

    @property
    def topic(self) -> str:
        """The kind of topic that the steps apply to."""
        return self._given["topic"]

    @property
    def steps(self) -> list[str]:
        """The steps, in order."""
        return self._given["steps"]


class Flow(Result):
    """The keys and records that go from one partition to another, or stay on the same partition."""

    @property
    def from_(self) -> int:
        """The partition before the change."""
        return self._given["from"]

    @property
    def to(self) -> int:
        """The partition after the change."""
        return self._given["to"]

    @property
    def keys(self) -> int:
        """The number of distinct keys."""
        return self._given["keys"]

    @property
    def records(self) -> int:
        """The number of records with those keys."""
        return self._given["records"]


class MovedKey(Result):
    """A key whose partition changes."""

    @property
    def from_(self) -> int | None:
        """The partition before the change; null if none is assigned."""
        return self._given["from"]

    @property
    def to(self) -> int | None:
        """The partition after the change; null if none is assigned."""
        return self._given["to"]

    @property
    def records(self) -> int:
        """The number of records with this key."""
        return self._given["records"]

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class Plan(Answer):
    """The result of `plan`: the keys that move when a partition count or a partitioner changes."""

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def passed(self) -> bool | None:
        """True if the plan holds, and null if it cannot tell: no known partitioner explains the
        records, several do, there are no keys, or records could not be read. It is never false.
        """
        return self._given.get("passed", self._passed or None)

    @property
    def from_(self) -> PlanSide:
        """The partition count and the partitioner before the change."""
        return self._made(PlanSide, "from")

    @property
    def to(self) -> PlanSide:
        """The partition count and the partitioner after the change."""
        return self._made(PlanSide, "to")

    @property
    def sentence(self) -> str:
        """A one-sentence summary of what moves."""
        return self._given["sentence"]

    @property
    def expected_share(self) -> float:
        """The share of all possible non-empty keys that moves, from 0 to 1. It is computed from the
        partitioners' formulas, not from the input.
        """
        return self._given["expected_share"]

    @property
    def multiple_of(self) -> int | None:
        """The old partition count, if the new count is a multiple of it and the rule does not
        change. A key then stays, or moves by a multiple of this number. Otherwise null.
        """
        return self._given["multiple_of"]

    @property
    def empty_key(self) -> Policies:
        """Where a record with an empty key goes, before and after the change."""
        return self._made(Policies, "empty_key")

    @property
    def null_key(self) -> Policies:
        """Where a record with a null key goes, before and after the change."""
        return self._made(Policies, "null_key")

    @property
    def counts_that_move_less(self) -> list[CountShare]:
        """Partition counts near the new count that would move fewer keys, with the smallest share
        first. All of them are greater than the old count. It is empty if the partitioner does
        not explain the records.
        """
        return self._made(CountShare, "counts_that_move_less")

    @property
    def checklists(self) -> list[Checklist]:
        """The steps for making the change, for each kind of topic. Empty if no key is expected to
        move.
        """
        return self._made(Checklist, "checklists")

    @property
    def elsewhere_records(self) -> int | None:
        """The number of records that are neither where the old partitioner puts them, nor where a
        new partitioner does. They were written with another partitioner or partition count.
        """
        return self._given.get("elsewhere_records")

    @property
    def flows(self) -> list[Flow] | None:
        """The keys and records for each pair of an old and a new partition, including those that
        stay. Absent if no input was read.
        """
        return self._made(Flow, "flows")

    @property
    def fullest_share_after(self) -> float | None:
        """The fullest partition's share of the records with the new partitioner and partition
        count. It is null in the same cases as fullest_share_before, but a new partitioner that
        you name need not explain the records.
        """
        return self._given.get("fullest_share_after")

    @property
    def fullest_share_before(self) -> float | None:
        """The fullest partition's share of the records, from 0 to 1, if the old partitioner and
        partition count placed them all. Unassigned records are not counted. It is null if all
        are unassigned, if the partitioner does not explain the records, with `-o -N` or
        `--sample-keys`, if records_estimated is true, and for more partitions than `spread`
        counts.
        """
        return self._given.get("fullest_share_before")

    @property
    def keys(self) -> int | None:
        """The number of distinct keys, including the empty key. Like the other counts, it is absent
        if no input was read.
        """
        return self._given.get("keys")

    @property
    def moved(self) -> list[MovedKey] | None:
        """Every key that moves, in ascending order of its bytes. Absent if no input was read."""
        return self._made(MovedKey, "moved")

    @property
    def moved_keys(self) -> int | None:
        """The number of keys that move."""
        return self._given.get("moved_keys")

    @property
    def moved_records(self) -> int | None:
        """The number of records that move. Those that the new partitioner already wrote move only
        if the partition count changes too.
        """
        return self._given.get("moved_records")

    @property
    def null_key_records(self) -> int | None:
        """The number of records with a null key."""
        return self._given.get("null_key_records")

    @property
    def other_partitioners(self) -> list[str] | None:
        """The clients' default partitioners that explain the records too, but give some of the keys
        other new partitions than the one in to. If there are any, all counts are for that one,
        and the CLI exits with 3. It is absent if there are none, as when you name the
        partitioner.
        """
        return self._given.get("other_partitioners")

    @property
    def records(self) -> int | None:
        """The total number of records."""
        return self._given.get("records")

    @property
    def records_estimated(self) -> bool | None:
        """True if moved_records and elsewhere_records are estimates; otherwise absent."""
        return self._given.get("records_estimated")

    @property
    def sampled(self) -> bool | None:
        """Whether there were too many keys, so that only a sample was kept. If so, keys,
        moved_keys, the flows and the list of moved keys describe the sample.
        """
        return self._given.get("sampled")


KeyVerdict: TypeAlias = Literal[
    "good",
    "fair",
    "poor",
]
"""The rating of a candidate key."""


MadeFrom: TypeAlias = Literal[
    "time",
    "time_uuid",
    "ulid",
    "sequence",
]
"""How the values of a field depend on time."""


class PossibleKey(Result):
    """A candidate key, made of one or more fields. `key` is its most frequent value."""

    @property
    def fields(self) -> list[str]:
        """The names of the fields. The key is their values, joined with colons."""
        return self._given["fields"]

    @property
    def verdict(self) -> KeyVerdict:
        """The rating of the candidate."""
        return self._given["verdict"]

    @property
    def sentence(self) -> str:
        """The reason for the verdict, in one sentence."""
        return self._given["sentence"]

    @property
    def heaviest_share(self) -> float:
        """The most frequent key's share of all records, from 0 to 1; a lower bound unless
        keys_exact is true.
        """
        return self._given["heaviest_share"]

    @property
    def distinct_keys(self) -> int:
        """The number of distinct keys. It is an estimate unless keys_exact is true."""
        return self._given["distinct_keys"]

    @property
    def keys_exact(self) -> bool:
        """Whether every distinct key was counted. If not, records_per_key is an estimate too, and
        key is the most frequent value that was found.
        """
        return self._given["keys_exact"]

    @property
    def records_per_key(self) -> float | None:
        """The average number of records per distinct key; null if no record has a key."""
        return self._given["records_per_key"]

    @property
    def skew(self) -> float | None:
        """The record count of the fullest partition divided by the average, so 1 means an even
        load. Null if no record has a key.
        """
        return self._given["skew"]

    @property
    def most_partitions(self) -> int:
        """The largest partition count at which the most frequent key has no more records than an
        average partition; a lower bound unless keys_exact is true.
        """
        return self._given["most_partitions"]

    @property
    def null_key_records(self) -> int:
        """The number of records in which one of the fields is missing or empty."""
        return self._given["null_key_records"]

    @property
    def made_from(self) -> MadeFrom | None:
        """How the values depend on time; null if they do not."""
        return self._given["made_from"]

    @property
    def split_entities(self) -> float | None:
        """Of the entities that have several records, the share (from 0 to 1) that would get several
        keys. Null if no entity has several records. It is an estimate if the result has
        sampled_entities.
        """
        return self._given["split_entities"]

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class KeyChoice(Answer):
    """The result of `choose-key`: a comparison of fields, or combinations of fields, as the key.

    All record counts are weighted: a row with weight 5 counts as five records.
    """

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def partitioner(self) -> str:
        """The partitioner whose load was rated."""
        return self._given["partitioner"]

    @property
    def records(self) -> int:
        """The total number of records."""
        return self._given["records"]

    @property
    def entity(self) -> str | None:
        """The field that identifies what must stay in order, such as a customer. Null if none was
        specified or detected.
        """
        return self._given["entity"]

    @property
    def entity_assumed(self) -> bool:
        """Whether the entity was guessed, as the field that determines the most other fields."""
        return self._given["entity_assumed"]

    @property
    def keys(self) -> list[PossibleKey]:
        """The candidate keys, best first."""
        return self._made(PossibleKey, "keys")

    @property
    def left_out(self) -> int:
        """The number of fields that are omitted because other fields make better keys."""
        return self._given["left_out"]

    @property
    def ignored_values(self) -> int | None:
        """The number of values in fields that were not compared, because the events have more than
        200 fields, or because the first events lack the field. Absent if all fields were
        compared.
        """
        return self._given.get("ignored_values")

    @property
    def sampled_entities(self) -> int | None:
        """The number of entities from which split_entities is estimated. Absent if all entities
        were checked.
        """
        return self._given.get("sampled_entities")


Effect: TypeAlias = Literal[
    "used",
    "ignored",
    "refused",
    "deprecated",
    "unknown",
]
"""What a client does with a setting."""


class SettingFinding(Result):
    """The effect of one setting."""

    @property
    def setting(self) -> str:
        """The setting's name as it appears in the input. The value is never included, because it
        may be a password.
        """
        return self._given["setting"]

    @property
    def effect(self) -> Effect:
        """What the client does with the setting."""
        return self._given["effect"]

    @property
    def text(self) -> str:
        """A one-line explanation, which may be empty."""
        return self._given["text"]

    @property
    def source(self) -> str:
        """The evidence: the client version that was run, or the source code that was read."""
        return self._given["source"]


class ClientNote(Result):
    """A note about a client that does not belong to a single setting."""

    @property
    def text(self) -> str:
        """The text of the note."""
        return self._given["text"]

    @property
    def source(self) -> str:
        """The evidence: the client version that was run, or the source code that was read."""
        return self._given["source"]


class ClientLikeness(Result):
    """A comparison of the selected partitioner with the target partitioner."""

    @property
    def partitioner(self) -> str:
        """The target partitioner."""
        return self._given["partitioner"]

    @property
    def same_keys(self) -> bool:
        """Whether both partitioners send every non-empty key to the same partition."""
        return self._given["same_keys"]

    @property
    def same_empty_key(self) -> bool:
        """Whether both partitioners treat an empty key in the same way."""
        return self._given["same_empty_key"]

    @property
    def same_null_key(self) -> bool:
        """Whether both partitioners treat a null key in the same way. Two clients that each choose
        the partition at send time count as equal.
        """
        return self._given["same_null_key"]

    @property
    def remedy(self) -> str | None:
        """The setting that makes the client match the target, or the line of code that installs
        copartition's partitioner. Null if the client already matches, or if neither exists.
        """
        return self._given["remedy"]

    @property
    def remedy_since(self) -> str | None:
        """The first client version that supports the remedy; an older client must be updated first.
        Null if all known versions support it.
        """
        return self._given["remedy_since"]

    @property
    def condition(self) -> str | None:
        """A further condition for the client to match, now or with the remedy, phrased to follow
        "only if". Null if the settings are sufficient.
        """
        return self._given["condition"]

    @property
    def hook(self) -> str | None:
        """The client's extension point for custom code that would make it match. Null if the client
        already matches, or if custom code cannot make it match.
        """
        return self._given["hook"]


class ProducerScope(Result):
    """One of several producers in a configuration."""

    @property
    def name(self) -> str:
        """A description of the producer: its service, profile and block of settings."""
        return self._given["name"]

    @property
    def partitioner(self) -> str | None:
        """The producer's partitioner; null if custom code or an unknown value decides."""
        return self._given["partitioner"]

    @property
    def like(self) -> ClientLikeness | None:
        """The comparison with the target partitioner; null if the producer's partitioner is
        unknown.
        """
        return self._made(ClientLikeness, "like")

    @property
    def settings(self) -> list[str]:
        """The names of the producer's settings that affect partitioning, or appear to."""
        return self._given["settings"]


class CheckedConfig(Answer):
    """The partitioner that a client's configuration selects, and the effect of each setting."""

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def passed(self) -> bool | None:
        """Whether keys go to the same partitions as with the target partitioner, and no setting is
        ignored, refused or deprecated. Null if the selected partitioner is unknown.
        """
        return self._given.get("passed", self._passed or None)

    @property
    def client(self) -> str:
        """The client's name."""
        return self._given["client"]

    @property
    def version(self) -> str | None:
        """The client version that was requested; null means the current version."""
        return self._given["version"]

    @property
    def version_note(self) -> str | None:
        """A warning that the result may be wrong, because the client's version was not checked or
        its name does not say which back end the tool uses. Null if there is no such warning.
        """
        return self._given["version_note"]

    @property
    def like_version_note(self) -> str | None:
        """A warning like version_note, about the name of the target partitioner."""
        return self._given["like_version_note"]

    @property
    def resolved_to(self) -> str | None:
        """A description of the client, its versions and the setting that selects the partitioner.
        Null if custom code or an unknown value decides.
        """
        return self._given["resolved_to"]

    @property
    def partitioner(self) -> str | None:
        """The selected partitioner. Null if custom code or an unknown value decides, or if the
        producers differ. In that case keyed, empty_key and null_key are null too.
        """
        return self._given["partitioner"]

    @property
    def keyed(self) -> str | None:
        """How a non-empty key is partitioned, such as murmur2."""
        return self._given["keyed"]

    @property
    def empty_key(self) -> str | None:
        """How an empty key is partitioned, such as hashed."""
        return self._given["empty_key"]

    @property
    def null_key(self) -> str | None:
        """How a null key is partitioned. With sticky, the client chooses the partition."""
        return self._given["null_key"]

    @property
    def settings(self) -> list[SettingFinding]:
        """The settings that affect partitioning, or appear to, in input order."""
        return self._made(SettingFinding, "settings")

    @property
    def not_known(self) -> list[str]:
        """The names of all other settings."""
        return self._given["not_known"]

    @property
    def notes(self) -> list[ClientNote]:
        """Notes about the client with this configuration."""
        return self._made(ClientNote, "notes")

    @property
    def like(self) -> ClientLikeness | None:
        """The comparison with the target partitioner; null if the selected partitioner is unknown.
        """
        return self._made(ClientLikeness, "like")

    @property
    def same_keys_by_default(self) -> list[str]:
        """The other clients whose default partitioner sends every key to the same partition."""
        return self._given["same_keys_by_default"]

    @property
    def other_keys_by_default(self) -> list[str]:
        """The other clients whose default partitioner sends keys to different partitions."""
        return self._given["other_keys_by_default"]

    @property
    def confirm(self) -> str:
        """Instructions for confirming the result on the running service."""
        return self._given["confirm"]

    @property
    def cannot_tell(self) -> bool:
        """Whether the selected partitioner is unknown. The CLI then exits with status 3."""
        return self._given["cannot_tell"]

    @property
    def scopes(self) -> list[ProducerScope]:
        """The individual producers, if the settings describe more than one."""
        return self._made(ProducerScope, "scopes")

    @property
    def other_services(self) -> list[str]:
        """The services and containers that are not counted as producers: servers, consumers, and
        services that are unrelated to Kafka.
        """
        return self._given["other_services"]


class PartitionerAnswer(Result):
    """What one partitioner does with the key."""

    @property
    def partitioner(self) -> str:
        """The partitioner."""
        return self._given["partitioner"]

    @property
    def kind(self) -> str:
        """`client`, or `rule` for a rule under its own name."""
        return self._given["kind"]

    @property
    def default(self) -> bool:
        """Whether this partitioner is the default of a current client."""
        return self._given["default"]

    @property
    def keyed(self) -> str:
        """What the partitioner does with a non-empty key, usually the name of a rule."""
        return self._given["keyed"]

    @property
    def hash(self) -> int | None:
        """The key's 32-bit hash; null without a key, where the rule has no such hash, and where
        keys are redacted.
        """
        return self._given["hash"]

    @property
    def placement(self) -> str:
        """`partition`; `unassigned` where the client chooses when it sends; `refused`; or `unknown`
        where the key does not contain what the client hashes.
        """
        return self._given["placement"]

    @property
    def partition(self) -> int | None:
        """The partition; null unless `placement` is `partition`."""
        return self._given["partition"]

    @property
    def empty_key(self) -> str:
        """What the partitioner does with an empty key."""
        return self._given["empty_key"]

    @property
    def null_key(self) -> str:
        """What the partitioner does with a null key."""
        return self._given["null_key"]

    @property
    def hashed_input(self) -> str:
        """What the partitioner hashes: key, or another input such as database."""
        return self._given["hashed_input"]

    @property
    def is_assumed(self) -> bool:
        """Whether the partition is valid only if the key is that other input, such as a database
        name.
        """
        return self._given["is_assumed"]


class SameHere(Result):
    """Two rules that give every key the same partition with this partition count."""

    @property
    def rules(self) -> list[str]:
        """The names of both rules."""
        return self._given["rules"]

    @property
    def part_at(self) -> int:
        """A partition count with which the rules differ: 1.5 times this count, rounded down."""
        return self._given["part_at"]


class Explanation(Answer):
    """What partitioners do with one key."""

    @property
    def schema(self) -> int:
        """The version of the JSON format."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The partition count."""
        return self._given["partitions"]

    @property
    def answers(self) -> list[PartitionerAnswer]:
        """What each partitioner does: equal placements together, the most common first. Defaults of
        clients come first in each group. The rules under their own names follow.
        """
        return self._made(PartitionerAnswer, "answers")

    @property
    def same_here(self) -> list[SameHere]:
        """Rules that put every key on the same partition with this partition count, but not with
        another one. Empty without a key.
        """
        return self._made(SameHere, "same_here")

    @property
    def key(self) -> str | None:
        """The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
        redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """12 hexadecimal digits that stand for the key within one run; null for a null key. Present
        only if keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)
