"""The answers of the analysis: a class for each JSON document and each of its parts.

A member is named as in JSON, with `_` behind a word of Python's own, as in `from_`. One that may be
absent there, and null, is `None` here.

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
    "Diagnosed",
    "DifferentKey",
    "Effect",
    "Explanation",
    "FindingKind",
    "Fix",
    "Flow",
    "FullestPartition",
    "HashChance",
    "HashLuck",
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
    "Moved",
    "MovedKey",
    "MovedSide",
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
    "SpreadOut",
    "Tool",
    "TopicFinding",
    "TwoEncodings",
    "Upgrade",
    "Verdict",
    "Verified",
    "WhoPlaced",
]


ChanceVerdict: TypeAlias = Literal[
    "even",
    "uneven",
    "too_even",
    "too_few_keys",
    "not_by_key",
]
"""The result of the test."""


class HashChance(Result):
    """Whether chance explains that some partitions have more keys than others.

    A hash spreads keys as if at random, so that the number of keys per partition varies by
    chance. Pearson's chi-square test shows how much variation is usual. It counts keys, not
    records, and only keys that decided the partition.
    """

    @property
    def verdict(self) -> ChanceVerdict:
        """The result."""
        return self._given["verdict"]

    @property
    def keys(self) -> int:
        """The tested keys: those on a single partition. A sample if there are many."""
        return self._given["keys"]

    @property
    def chi_square(self) -> float | None:
        """Pearson's chi-square; null if no test was made."""
        return self._given["chi_square"]

    @property
    def degrees_of_freedom(self) -> int:
        """The degrees of freedom: the partitions minus one."""
        return self._given["degrees_of_freedom"]

    @property
    def p(self) -> float | None:
        """The chance that a hash spreads this many keys at least as unevenly, from 0 to 1; null if
        no test was made.
        """
        return self._given["p"]

    @property
    def fewest(self) -> float:
        """The fewest keys per partition that are expected (95 %)."""
        return self._given["fewest"]

    @property
    def most(self) -> float:
        """The most keys per partition that are expected (95 %)."""
        return self._given["most"]

    @property
    def used(self) -> int:
        """The partitions that have a key."""
        return self._given["used"]

    @property
    def expected_used(self) -> float:
        """How many partitions get a key on average when a hash spreads this many keys; two
        decimals.
        """
        return self._given["expected_used"]


class KeyWeight(Result):
    """How concentrated the load is on a few keys. Their partitions do not matter."""

    @property
    def effective_keys(self) -> float:
        """The load is as concentrated as if there were this many equally busy keys. Computed as the
        square of the number of keyed records, divided by the sum of the squares of each key's
        records.
        """
        return self._given["effective_keys"]

    @property
    def heaviest_share(self) -> float:
        """The busiest key's share of all records, from 0 to 1."""
        return self._given["heaviest_share"]

    @property
    def keys_above_even(self) -> int:
        """The keys that each have more records than an average partition: no partition count can
        fix that.
        """
        return self._given["keys_above_even"]

    @property
    def most_even_partitions(self) -> int:
        """With more partitions than this, the busiest key has more records than an average
        partition.
        """
        return self._given["most_even_partitions"]


class FullestPartition(Result):
    """The partition with the most keyed records, and the two factors of their number."""

    @property
    def partition(self) -> int:
        """The partition."""
        return self._given["partition"]

    @property
    def times_mean(self) -> float:
        """Its keyed records divided by their mean: by_keys times by_weight."""
        return self._given["times_mean"]

    @property
    def by_keys(self) -> float:
        """Its keys divided by their mean."""
        return self._given["by_keys"]

    @property
    def by_weight(self) -> float:
        """Its records per key divided by those of all partitions: more than 1 if its keys are
        busier.
        """
        return self._given["by_weight"]


class KeylessLoad(Result):
    """The records on the partitions that were not placed by their key."""

    @property
    def records(self) -> int:
        """How many."""
        return self._given["records"]

    @property
    def share(self) -> float:
        """Their share of the placed records, from 0 to 1."""
        return self._given["share"]

    @property
    def min(self) -> int:
        """The fewest of a partition."""
        return self._given["min"]

    @property
    def max(self) -> int:
        """The most of a partition."""
        return self._given["max"]


class LoadPattern(Result):
    """A pattern in which partitions have records."""

    @property
    def name(self) -> str:
        """one_partition or every_nth."""
        return self._given["name"]

    @property
    def first(self) -> int:
        """The first partition with records."""
        return self._given["first"]

    @property
    def step(self) -> int | None:
        """From one partition with records to the next, 2 or more; null where only one has any."""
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
"""What is checked."""


KeyState: TypeAlias = Literal[
    "fine",
    "poor",
    "cannot_tell",
]
"""The result for an aspect."""


class KeyHealth(Result):
    """A finding about one aspect of the keys. Its sentences contain no keys."""

    @property
    def aspect(self) -> KeyAspect:
        """What was checked."""
        return self._given["aspect"]

    @property
    def state(self) -> KeyState:
        """The result."""
        return self._given["state"]

    @property
    def verdict(self) -> str:
        """What was found, in words."""
        return self._given["verdict"]

    @property
    def advice(self) -> str | None:
        """What to do about it, in words; null if there is nothing to do."""
        return self._given["advice"]


class PartitionLoad(Result):
    """What one partition has."""

    @property
    def partition(self) -> int:
        """The partition."""
        return self._given["partition"]

    @property
    def records(self) -> int:
        """Its records."""
        return self._given["records"]

    @property
    def share(self) -> float:
        """Its share of the placed records, from 0 to 1."""
        return self._given["share"]

    @property
    def keys(self) -> int:
        """Its distinct keys; an estimate unless keys_exact."""
        return self._given["keys"]

    @property
    def bytes(self) -> int | None:
        """The bytes of its keys and values; null if the input does not have the size of every
        value.
        """
        return self._given["bytes"]

    @property
    def keyless(self) -> int:
        """Its records that were not placed by their key: they have none, or the partitioner ignored
        it.
        """
        return self._given["keyless"]

    @property
    def records_per_second(self) -> float | None:
        """Its records per second, between the first and the last timestamp of all partitions; null
        if these are null. The log may no longer have all records of that time.
        """
        return self._given["records_per_second"]

    @property
    def bytes_per_second(self) -> float | None:
        """Its bytes per second; null if the bytes or the timestamps are null."""
        return self._given["bytes_per_second"]


class HotKey(Result):
    """One of the keys with the most records."""

    @property
    def records(self) -> int:
        """The least number of its records."""
        return self._given["records"]

    @property
    def share(self) -> float:
        """Its share of all records, from 0 to 1."""
        return self._given["share"]

    @property
    def lies_on(self) -> list[int]:
        """The partitions with its records, ascending. More than one only if the input has
        partitions; none if the partitioner does not assign the key one.
        """
        return self._given["lies_on"]

    @property
    def records_at_most(self) -> int:
        """The greatest number of its records; more than records only if keys are not exact."""
        return self._given["records_at_most"]

    @property
    def key(self) -> str | None:
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class Spread(Answer):
    """How records spread over partitions, and why. `spread` prints this document.

    All counts of records are weighted: a row of weight 5 is five records.
    """

    @property
    def schema(self) -> int:
        """The version of this shape."""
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
        """The client that its name was resolved to; null where a rule was named."""
        return self._given["resolved_to"]

    @property
    def version_note(self) -> str | None:
        """Why the result may be wrong for the client's name: its version was not checked, or it
        leaves the tool's back end open. It is null if there is no such doubt.
        """
        return self._given["version_note"]

    @property
    def rows(self) -> int:
        """Input rows, unweighted."""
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
        """Those of placed_records for which the input has the partition."""
        return self._given["explicit_records"]

    @property
    def assigned_records(self) -> int:
        """Those of placed_records that the simulated assigner placed."""
        return self._given["assigned_records"]

    @property
    def null_key_records(self) -> int:
        """Records without a key, on any partition or none."""
        return self._given["null_key_records"]

    @property
    def empty_key_records(self) -> int:
        """Records with an empty key, on any partition or none."""
        return self._given["empty_key_records"]

    @property
    def min(self) -> int:
        """The fewest records of a partition."""
        return self._given["min"]

    @property
    def max(self) -> int:
        """The most records of a partition."""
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
        """Distinct keys, including an empty one; an estimate unless keys_exact."""
        return self._given["keys"]

    @property
    def keys_exact(self) -> bool:
        """Whether every distinct key was counted; false if there were too many for the memory
        limit.
        """
        return self._given["keys_exact"]

    @property
    def hash_chance(self) -> HashChance | None:
        """Whether chance explains that some partitions have more keys than others; null with one
        partition, and when no partition was chosen by a key.
        """
        return self._made(HashChance, "hash_chance")

    @property
    def key_weight(self) -> KeyWeight | None:
        """How concentrated the load is on a few keys; null without a key."""
        return self._made(KeyWeight, "key_weight")

    @property
    def fullest(self) -> FullestPartition | None:
        """Why the fullest partition is so full; null when no record with a key was placed."""
        return self._made(FullestPartition, "fullest")

    @property
    def keyless(self) -> KeylessLoad | None:
        """Records on the partitions that were not placed by their key; null if there are none."""
        return self._made(KeylessLoad, "keyless")

    @property
    def pattern(self) -> LoadPattern | None:
        """A pattern in which partitions have records; null if there is none."""
        return self._made(LoadPattern, "pattern")

    @property
    def survivors(self) -> float | None:
        """The share of missing offsets, from 0 to 1, if nearly every key has only one record: then
        the topic is probably compacted, and the numbers are not those of the records that were
        sent. Else null.
        """
        return self._given["survivors"]

    @property
    def first_timestamp(self) -> int | None:
        """The first timestamp of the placed records, in milliseconds since 1970; null if a record
        has none, and if they are all the same.
        """
        return self._given["first_timestamp"]

    @property
    def last_timestamp(self) -> int | None:
        """The last timestamp; null if the first one is."""
        return self._given["last_timestamp"]

    @property
    def key_health(self) -> list[KeyHealth]:
        """The findings about the keys, one per aspect."""
        return self._made(KeyHealth, "key_health")

    @property
    def per_partition(self) -> list[PartitionLoad]:
        """Every partition, from 0."""
        return self._made(PartitionLoad, "per_partition")

    @property
    def hot_keys(self) -> list[HotKey]:
        """The keys with the most records, most first."""
        return self._made(HotKey, "hot_keys")

    @property
    def hash_luck(self) -> HashChance | None:
        """Deprecated: use `hash_chance`."""
        return self._made(HashChance, "hash_luck")

    @property
    def missing_key_records(self) -> int:
        """Deprecated: use `null_key_records`."""
        return self._given["missing_key_records"]

    @property
    def taken_for(self) -> str | None:
        """Deprecated: use `resolved_to`."""
        return self._given["taken_for"]

    @property
    def unkeyed_records(self) -> int:
        """Deprecated: use `unassigned_records`."""
        return self._given["unkeyed_records"]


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
"""The kind of answer."""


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
        """The partitioner that it is."""
        return self._given["partitioner"]


class SameRule(Result):
    """A rule that gives the same partitions as another one for keys like these."""

    @property
    def rule(self) -> str:
        """The rule."""
        return self._given["rule"]

    @property
    def part_at(self) -> int | None:
        """If the two are the same for every key with this partition count: another count with which
        they differ. Null if they differ for other keys.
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
        """The commonest way in which it is used: default, setting, retired or port; null where no
        client is known.
        """
        return self._given["usage"]

    @property
    def clients(self) -> list[RuleClient]:
        """The clients that use it, the most common first."""
        return self._made(RuleClient, "clients")

    @property
    def same_here(self) -> list[SameRule]:
        """Other rules that are the same for keys like these."""
        return self._made(SameRule, "same_here")


class LogPosition(Result):
    """Where a record is in the log, and when it was sent."""

    @property
    def offset(self) -> int | None:
        """The offset; null if the input has none."""
        return self._given["offset"]

    @property
    def timestamp(self) -> int | None:
        """The producer's time in milliseconds since 1970; null if the input has none."""
        return self._given["timestamp"]


class LogSpan(Result):
    """Where a part's records are on one partition."""

    @property
    def partition(self) -> int:
        """The partition."""
        return self._given["partition"]

    @property
    def first(self) -> LogPosition:
        """The first of these records."""
        return self._made(LogPosition, "first")

    @property
    def last(self) -> LogPosition:
        """The last of these records."""
        return self._made(LogPosition, "last")


class Part(Result):
    """A part of the records, and what explains it."""

    @property
    def partitions(self) -> int:
        """The partition count under which it fits."""
        return self._given["partitions"]

    @property
    def hashed(self) -> str:
        """Which bytes were hashed: the key itself, or a form of it."""
        return self._given["hashed"]

    @property
    def records(self) -> int:
        """The records that it explains. For a mixture this is an estimate: some records fit several
        parts.
        """
        return self._given["records"]

    @property
    def share(self) -> float:
        """Their share of the keyed records, from 0 to 1."""
        return self._given["share"]

    @property
    def since(self) -> int | None:
        """The time of the first of them in milliseconds since 1970, if it began after the others;
        null if it wrote from the start, or if the input has no times.
        """
        return self._given["since"]

    @property
    def until(self) -> int | None:
        """The time of the last of them in milliseconds since 1970, if the others wrote clearly
        later; otherwise null. Its producer may still come back.
        """
        return self._given["until"]

    @property
    def candidates(self) -> list[CandidateRule]:
        """The rules that explain it, the most common first; more than one if these keys cannot
        decide.
        """
        return self._made(CandidateRule, "candidates")

    @property
    def labels(self) -> dict[str, int]:
        """The number of these records with each label."""
        return self._given["labels"]

    @property
    def spans(self) -> list[LogSpan]:
        """Where in the log the records are that only this part explains, by partition; empty
        without offsets.
        """
        return self._made(LogSpan, "spans")


class ByHand(Result):
    """A formula that no client uses and that gives the right partitions."""

    @property
    def of(self) -> str:
        """What the formula uses of the key: number, last_number, first_number, digits, byte_sum,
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
        """The formula's name, such as `java+before=:`, if it is the topic's only partitioner;
        otherwise null.
        """
        return self._given["partitioner"]


class Upgrade(Result):
    """A client that changed its default from one rule of the topic to another."""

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
    """Between which records of a partition the count changed.

    Offsets decide, since producers set the timestamps. A producer uses the old count until it
    reads the topic's metadata again. So the last record with the old count can come after the
    first with the new one.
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
    """A change to a greater partition count: partitions were added, or the records were copied from
    a topic with fewer partitions.
    """

    @property
    def from_(self) -> int:
        """The count before."""
        return self._given["from"]

    @property
    def to(self) -> int:
        """The count after."""
        return self._given["to"]

    @property
    def bounds(self) -> list[CountBound]:
        """Between which records the change is on each partition; empty without offsets."""
        return self._made(CountBound, "bounds")


class DecidingKey(Result):
    """A key that candidates put on different partitions. Send it with the producer: its partition
    shows which candidate is right.
    """

    @property
    def key(self) -> str:
        """The key, which is text."""
        return self._given["key"]

    @property
    def partitions(self) -> dict[str, int]:
        """Where each rule puts it: rule -> partition."""
        return self._given["partitions"]


class ShownKey(Result):
    """A key in a document: its bytes, and its text where they are UTF-8; or a digest instead of
    both.
    """

    @property
    def key(self) -> str | None:
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class KeysOfForm(Result):
    """The keys of a topic that are written in one way."""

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
        """The id of their schema in its registry; null if they have none, or if it is a UUID, as in
        AWS Glue.
        """
        return self._given["schema_id"]

    @property
    def written(self) -> str:
        """What tells them from the other form, in words."""
        return self._given["written"]

    @property
    def first_timestamp(self) -> int | None:
        """The time of their first record in milliseconds since 1970; null if the input has no
        times.
        """
        return self._given["first_timestamp"]

    @property
    def last_timestamp(self) -> int | None:
        """The same for their last record."""
        return self._given["last_timestamp"]

    @property
    def example(self) -> ShownKey | None:
        """One of the keys, for the same id in both forms; null in an answer that lists no keys."""
        return self._made(ShownKey, "example")


class TwoEncodings(Result):
    """Ids that are in a topic as two different keys, because their serializer or their schema
    differs.
    """

    @property
    def encoding(self) -> str:
        """The encoding of one key: that of the newer form, or that of the older one if the newer is
        text.
        """
        return self._given["encoding"]

    @property
    def ids(self) -> int:
        """How many such ids there are."""
        return self._given["ids"]

    @property
    def split_ids(self) -> int:
        """How many of them have records on more than one partition."""
        return self._given["split_ids"]

    @property
    def undead_ids(self) -> int:
        """How many of them are deleted under one key, and still have a value that is not newer
        under the other.
        """
        return self._given["undead_ids"]

    @property
    def estimated(self) -> bool:
        """Whether these numbers are estimated from a sample of the keys."""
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
        """What it is."""
        return self._given["kind"]

    @property
    def state(self) -> ScanState:
        """Whether it is a fault."""
        return self._given["state"]

    @property
    def keys(self) -> int:
        """How many of the keys that were read it has split, or will move."""
        return self._given["keys"]

    @property
    def since(self) -> int | None:
        """When it began, in milliseconds since 1970; null if the first records already show it, or
        if that is not known.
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
        """Whether its cause still goes on. It is false only after a silence far longer than the
        cause's longest pause, and null if the records cannot tell.
        """
        return self._given["ongoing"]

    @property
    def last_seen(self) -> int | None:
        """When its cause was last seen, in milliseconds since 1970; null if that is not known."""
        return self._given["last_seen"]

    @property
    def longest_pause(self) -> int | None:
        """An upper bound for the cause's longest pause before that, in milliseconds; null if it is
        not known.
        """
        return self._given["longest_pause"]


class Tool(Result):
    """A tool whose records look like the topic's, and which can hash something else than the key.
    """

    @property
    def client(self) -> str:
        """The client's name."""
        return self._given["client"]

    @property
    def hashed_input(self) -> str:
        """What it hashes, such as database: with the partitioner that fits, or else with its usual
        setting.
        """
        return self._given["hashed_input"]

    @property
    def input_setting(self) -> str | None:
        """The tool's setting that chooses this."""
        return self._given["input_setting"]

    @property
    def partitioner(self) -> str | None:
        """The tool's partitioner that puts every key where it is; null if none does, or if the keys
        do not contain what is hashed.
        """
        return self._given["partitioner"]


class Identified(Answer):
    """Which partitioners wrote a topic, since when, and what to set so that all agree."""

    @property
    def schema(self) -> int:
        """The version of this shape."""
        return self._given["schema"]

    @property
    def partitioner(self) -> str | None:
        """The partitioner to match: every function accepts this name. If producers disagree, it is
        the one that the fixes set. Null if none is known.
        """
        return self._given["partitioner"]

    @property
    def records(self) -> int:
        """All records."""
        return self._given["records"]

    @property
    def null_key_records(self) -> int:
        """The records without a key."""
        return self._given["null_key_records"]

    @property
    def empty_key_records(self) -> int:
        """The records with an empty key. They are left out: clients that agree on all other keys
        can differ for it.
        """
        return self._given["empty_key_records"]

    @property
    def sampled(self) -> bool:
        """Whether only a sample of the keys was used, because there were too many."""
        return self._given["sampled"]

    @property
    def verdict(self) -> Verdict:
        """The answer."""
        return self._given["verdict"]

    @property
    def sentence(self) -> str:
        """The answer in one sentence."""
        return self._given["sentence"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def keys(self) -> int:
        """The number of distinct keys. Empty keys are left out: clients that agree on all other
        keys can differ for them.
        """
        return self._given["keys"]

    @property
    def split_keys(self) -> int:
        """How many of these keys are on more than one partition."""
        return self._given["split_keys"]

    @property
    def chance(self) -> float:
        """The chance of coincidence, from 0 to 1: how often keys fit a known partitioner that did
        not place them. 0 if the answer names none.
        """
        return self._given["chance"]

    @property
    def unexplained_share(self) -> float:
        """The share of the keyed records that no part explains, from 0 to 1."""
        return self._given["unexplained_share"]

    @property
    def parts(self) -> list[Part]:
        """What explains the records: one part, or the parts of a mixture, the biggest first. Empty
        if no known partitioner does.
        """
        return self._made(Part, "parts")

    @property
    def by_hand(self) -> ByHand | None:
        """A formula that no client uses and that gives the right partitions; null if none is found.
        If there are parts too, the formula explains as many keys as they do: these keys cannot
        decide, unless the formula has a `partitioner`.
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
        """What to set so that all producers agree; empty if they do, or if their keys repeat and
        never meet.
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
        """How many keys that are on one partition the fixes would move. A copy of the topic moves
        their old records with them.
        """
        return self._given["keys_moved_by_fixes"]

    @property
    def two_encodings(self) -> list[TwoEncodings]:
        """The ids that are written in two ways: each is two keys."""
        return self._made(TwoEncodings, "two_encodings")

    @property
    def two_spellings(self) -> list[TwoEncodings]:
        """The ids that differ only in letter case or in leading zeros. That may be meant, so it is
        no fault.
        """
        return self._made(TwoEncodings, "two_spellings")

    @property
    def split_inner_keys(self) -> int:
        """In a topic with windowed keys, or another of Kafka's own: the keys inside whose records
        are on more than one partition.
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
    def tool(self) -> Tool | None:
        """The tool whose records look like these, if no rule explains the keys themselves;
        otherwise absent.
        """
        return self._made(Tool, "tool")

    @property
    def missing_key_records(self) -> int:
        """Deprecated: use `null_key_records`."""
        return self._given["missing_key_records"]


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
        """The offset of the last of them; null where the input does not say it."""
        return self._given["last_offset"]

    @property
    def last_timestamp(self) -> int | None:
        """The time of the last of them in milliseconds since 1970; null where the input does not
        say it.
        """
        return self._given["last_timestamp"]

    @property
    def last_is_tombstone(self) -> bool | None:
        """Whether the last of them has no value, and deletes the key; null where the input does not
        say it.
        """
        return self._given["last_is_tombstone"]


class SplitKey(Result):
    """A key on more than one partition."""

    @property
    def undead(self) -> bool:
        """Whether its newest record is a delete, and another partition still has a value. It is
        false if the timestamps do not show which is newer.
        """
        return self._given["undead"]

    @property
    def lies_on(self) -> list[KeyPlace]:
        """Its records on each partition, in the order of the partitions."""
        return self._made(KeyPlace, "lies_on")

    @property
    def key(self) -> str | None:
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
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
        """The version of this shape."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def records(self) -> int:
        """All records."""
        return self._given["records"]

    @property
    def null_key_records(self) -> int:
        """The records without a key."""
        return self._given["null_key_records"]

    @property
    def sampled(self) -> bool:
        """Whether only a sample of the keys was checked, because there were too many."""
        return self._given["sampled"]

    @property
    def misplaced_records(self) -> int | None:
        """With a sample: how many of all records are not where the rule of the others puts them. If
        this is 0, no key is split. Null if it is not known.
        """
        return self._given["misplaced_records"]

    @property
    def keys(self) -> int:
        """The distinct keys that were checked, including an empty one."""
        return self._given["keys"]

    @property
    def split_keys(self) -> int:
        """The keys on more than one partition."""
        return self._given["split_keys"]

    @property
    def undead_keys(self) -> int:
        """The split keys that were deleted on one partition but still have an older value on
        another.
        """
        return self._given["undead_keys"]

    @property
    def undecided_keys(self) -> int | None:
        """The split keys that may be undead: they have a delete on one partition and a value on
        another, but the timestamps that would show which is newer are missing or equal.
        """
        return self._given.get("undecided_keys")

    @property
    def two_encodings(self) -> list[TwoEncodings]:
        """The ids that are written in two ways: each is two keys."""
        return self._made(TwoEncodings, "two_encodings")

    @property
    def two_spellings(self) -> list[TwoEncodings]:
        """The ids that differ only in letter case or in leading zeros. That may be meant, so it is
        no fault.
        """
        return self._made(TwoEncodings, "two_spellings")

    @property
    def split_inner_keys(self) -> int:
        """In a topic with windowed keys, or another of Kafka's own: the keys inside whose records
        are on more than one partition.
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
    def missing_key_records(self) -> int:
        """Deprecated: use `null_key_records`."""
        return self._given["missing_key_records"]


class Mismatch(Result):
    """A record on a wrong partition."""

    @property
    def source(self) -> str:
        """The input that has it."""
        return self._given["source"]

    @property
    def line(self) -> int:
        """The line in the file, from 1; in a topic the offset; for records from a program their
        index, from 0.
        """
        return self._given["line"]

    @property
    def offset(self) -> int | None:
        """The record's offset; null where the input does not say it."""
        return self._given["offset"]

    @property
    def timestamp(self) -> int | None:
        """The record's time in milliseconds since 1970; null where the input does not say it."""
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
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class Identification(Result):
    """Which partitioners explain where keys are."""

    @property
    def verdict(self) -> Verdict:
        """The answer."""
        return self._given["verdict"]

    @property
    def sentence(self) -> str:
        """The answer in one sentence."""
        return self._given["sentence"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def keys(self) -> int:
        """The number of distinct keys. Empty keys are left out: clients that agree on all other
        keys can differ for them.
        """
        return self._given["keys"]

    @property
    def split_keys(self) -> int:
        """How many of these keys are on more than one partition."""
        return self._given["split_keys"]

    @property
    def chance(self) -> float:
        """The chance of coincidence, from 0 to 1: how often keys fit a known partitioner that did
        not place them. 0 if the answer names none.
        """
        return self._given["chance"]

    @property
    def unexplained_share(self) -> float:
        """The share of the keyed records that no part explains, from 0 to 1."""
        return self._given["unexplained_share"]

    @property
    def parts(self) -> list[Part]:
        """What explains the records: one part, or the parts of a mixture, the biggest first. Empty
        if no known partitioner does.
        """
        return self._made(Part, "parts")

    @property
    def by_hand(self) -> ByHand | None:
        """A formula that no client uses and that gives the right partitions; null if none is found.
        If there are parts too, the formula explains as many keys as they do: these keys cannot
        decide, unless the formula has a `partitioner`.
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
        """What to set so that all producers agree; empty if they do, or if their keys repeat and
        never meet.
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
    def tool(self) -> Tool | None:
        """The tool whose records look like these, if no rule explains the keys themselves;
        otherwise absent.
        """
        return self._made(Tool, "tool")


class Verified(Answer):
    """Whether records are where a partitioner puts them."""

    @property
    def schema(self) -> int:
        """The version of this shape."""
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
        """Why the result may be wrong for the client's name: its version was not checked, or it
        leaves the tool's back end open. It is null if there is no such doubt.
        """
        return self._given["version_note"]

    @property
    def partitions(self) -> list[int]:
        """The topic's partition counts, the oldest first."""
        return self._given["partitions"]

    @property
    def records(self) -> int:
        """The records that were checked."""
        return self._given["records"]

    @property
    def right_records(self) -> int:
        """The records that are on the right partition."""
        return self._given["right_records"]

    @property
    def wrong_records(self) -> int:
        """The records that are on a wrong one."""
        return self._given["wrong_records"]

    @property
    def unassigned_records(self) -> int:
        """The unassigned records, for which every partition is right, and those whose key does not
        contain what the partitioner hashes.
        """
        return self._given["unassigned_records"]

    @property
    def keys(self) -> int:
        """The distinct keys that were checked; above a million an estimate."""
        return self._given["keys"]

    @property
    def passed(self) -> bool | None:
        """Whether the number of wrong records is within the limit; null if too few keys were
        checked, if records could not be read, if a dump shows decoded keys, or if a history
        without times allows a stale partition count.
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
        """The records without a key. Most partitioners leave them unassigned."""
        return self._given["null_key_records"]

    @property
    def mismatches(self) -> list[Mismatch]:
        """The first records that are on a wrong partition."""
        return self._made(Mismatch, "mismatches")

    @property
    def elsewhere(self) -> Identification | None:
        """Which partitioner put these records there; null if no record is wrong."""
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
        null if there is none.
        """
        return self._given["written_by"]

    @property
    def two_encodings(self) -> list[TwoEncodings]:
        """The ids that are written in two ways, among a sample of the keys. They do not fail the
        check.
        """
        return self._made(TwoEncodings, "two_encodings")

    @property
    def two_spellings(self) -> list[TwoEncodings]:
        """The ids that differ only in letter case or in leading zeros. That may be meant, so it is
        no fault.
        """
        return self._made(TwoEncodings, "two_spellings")

    @property
    def taken_for(self) -> str | None:
        """Deprecated: use `resolved_to`."""
        return self._given["taken_for"]

    @property
    def unkeyed_records(self) -> int:
        """Deprecated: use `unassigned_records`."""
        return self._given["unkeyed_records"]


class KeyFor(Result):
    """A key that was made for a partition."""

    @property
    def key(self) -> str:
        """The key, which is text."""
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
    """Keys for the wanted partitions."""

    @property
    def schema(self) -> int:
        """The version of this shape."""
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
        """Why the result may be wrong for the client's name: its version was not checked, or it
        leaves the tool's back end open. It is null if there is no such doubt.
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
        """The version of this shape."""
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
    """What was seen of one topic."""

    @property
    def name(self) -> str:
        """What the topic is called here."""
        return self._given["name"]

    @property
    def input(self) -> str:
        """The input as it was given."""
        return self._given["input"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def records(self) -> int:
        """All records."""
        return self._given["records"]

    @property
    def null_key_records(self) -> int:
        """The records without a key."""
        return self._given["null_key_records"]

    @property
    def keys(self) -> int:
        """The distinct keys that were kept, including an empty one."""
        return self._given["keys"]

    @property
    def sampled(self) -> bool:
        """Whether only a sample of the keys is compared, because there were too many."""
        return self._given["sampled"]

    @property
    def verdict(self) -> Verdict:
        """Who placed the keys, as `identify` answers it."""
        return self._given["verdict"]

    @property
    def rules(self) -> list[str]:
        """The rules that explain their partitions."""
        return self._given["rules"]

    @property
    def findings(self) -> list[TopicFinding]:
        """What is wrong with the topic itself or deserves attention, as `identify` answers it."""
        return self._made(TopicFinding, "findings")

    @property
    def missing_key_records(self) -> int:
        """Deprecated: use `null_key_records`."""
        return self._given["missing_key_records"]


CoPartitioned: TypeAlias = Literal[
    "yes",
    "no",
    "not_tested",
]
"""The answer of a comparison."""


Checked: TypeAlias = Literal[
    "count",
    "partitioner",
    "key_bytes",
    "shared_keys",
    "split_keys",
    "empty_key",
]
"""What is checked."""


class ComparisonCheck(Result):
    """One condition for co-partitioned topics."""

    @property
    def check(self) -> Checked:
        """What was checked."""
        return self._given["check"]

    @property
    def fine(self) -> bool | None:
        """Whether the condition is met; null if that is not known."""
        return self._given["fine"]

    @property
    def found(self) -> str:
        """What was found, in words."""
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
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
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
        """The rule that placed its keys."""
        return self._given["rule"]

    @property
    def like(self) -> str:
        """The partitioner to match."""
        return self._given["like"]

    @property
    def settings(self) -> list[RemedySetting]:
        """The settings that do so, for the clients that place keys by this rule by default, or else
        for those that did so by default or have a setting for it; the most common client first.
        Empty where none does.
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
        """The answer."""
        return self._given["copartitioned"]

    @property
    def sentence(self) -> str:
        """The answer in one sentence."""
        return self._given["sentence"]

    @property
    def checks(self) -> list[ComparisonCheck]:
        """What was checked."""
        return self._made(ComparisonCheck, "checks")

    @property
    def shared_keys(self) -> int:
        """The keys that are in both topics, without an empty key."""
        return self._given["shared_keys"]

    @property
    def same_partition_keys(self) -> int:
        """The shared keys that are on the same single partition in both topics."""
        return self._given["same_partition_keys"]

    @property
    def split_keys(self) -> int:
        """The shared keys that are on more than one partition of a topic."""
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


class Compared(Answer):
    """Whether topics are co-partitioned: whether each shared key is on the same partition of both.
    Joins, merges and mirrors need this.
    """

    @property
    def schema(self) -> int:
        """The version of this shape."""
        return self._given["schema"]

    @property
    def topics(self) -> list[ComparedTopic]:
        """The topics, in the given order."""
        return self._made(ComparedTopic, "topics")

    @property
    def comparisons(self) -> list[Comparison]:
        """The first topic, compared with each of the others."""
        return self._made(Comparison, "comparisons")


class PlanSide(Result):
    """A partitioner with a partition count."""

    @property
    def partitions(self) -> int:
        """The partition count."""
        return self._given["partitions"]

    @property
    def partitioner(self) -> str:
        """The partitioner."""
        return self._given["partitioner"]

    @property
    def resolved_to(self) -> str | None:
        """The client that its name was resolved to; null where a rule was named."""
        return self._given["resolved_to"]

    @property
    def version_note(self) -> str | None:
        """Why the result may be wrong for the client's name: its version was not checked, or it
        leaves the tool's back end open. It is null if there is no such doubt.
        """
        return self._given["version_note"]

    @property
    def taken_for(self) -> str | None:
        """Deprecated: use `resolved_to`."""
        return self._given["taken_for"]


class PolicyMet(Result):
    """What a partitioner does with a kind of key."""

    @property
    def policy(self) -> str:
        """The policy, such as hashed or sticky."""
        return self._given["policy"]

    @property
    def placement(self) -> str:
        """The result: partition, unassigned or refused."""
        return self._given["placement"]

    @property
    def partition(self) -> int | None:
        """The partition; null if none is assigned."""
        return self._given["partition"]


class Policies(Result):
    """What happens to a kind of key before and after the change."""

    @property
    def from_(self) -> PolicyMet:
        """Before the change."""
        return self._made(PolicyMet, "from")

    @property
    def to(self) -> PolicyMet:
        """After the change."""
        return self._made(PolicyMet, "to")


class CountShare(Result):
    """A partition count, and the share of all keys that moves to reach it."""

    @property
    def partitions(self) -> int:
        """The partition count."""
        return self._given["partitions"]

    @property
    def expected_share(self) -> float:
        """The share of all possible keys that moves, from 0 to 1."""
        return self._given["expected_share"]


class Checklist(Result):
    """What to do for one kind of topic."""

    @property
    def topic(self) -> str:
        """The kind of topic."""
        return self._given["topic"]

    @property
    def steps(self) -> list[str]:
        """The steps, in their order."""
        return self._given["steps"]


class Flow(Result):
    """How much goes from one partition to another, or stays."""

    @property
    def from_(self) -> int:
        """The partition before."""
        return self._given["from"]

    @property
    def to(self) -> int:
        """The partition after."""
        return self._given["to"]

    @property
    def keys(self) -> int:
        """The distinct keys."""
        return self._given["keys"]

    @property
    def records(self) -> int:
        """The records of those keys."""
        return self._given["records"]


class MovedKey(Result):
    """A key that moves."""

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
        """The key's records."""
        return self._given["records"]

    @property
    def key(self) -> str | None:
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class Plan(Answer):
    """What moves when a partition count or a partitioner changes."""

    @property
    def schema(self) -> int:
        """The version of this shape."""
        return self._given["schema"]

    @property
    def from_(self) -> PlanSide:
        """The count and the partitioner before the change."""
        return self._made(PlanSide, "from")

    @property
    def to(self) -> PlanSide:
        """The count and the partitioner after it."""
        return self._made(PlanSide, "to")

    @property
    def sentence(self) -> str:
        """What moves, in one sentence."""
        return self._given["sentence"]

    @property
    def expected_share(self) -> float:
        """The share of all possible keys that moves, from 0 to 1. It is computed from the formulas,
        not from the input; the empty key does not count.
        """
        return self._given["expected_share"]

    @property
    def multiple_of(self) -> int | None:
        """The count before, if the count after is a multiple of it and the rule stays the same:
        then a key stays or moves by a multiple of this. Else null.
        """
        return self._given["multiple_of"]

    @property
    def empty_key(self) -> Policies:
        """What happens to an empty key."""
        return self._made(Policies, "empty_key")

    @property
    def null_key(self) -> Policies:
        """What happens to a record without a key."""
        return self._made(Policies, "null_key")

    @property
    def counts_that_move_less(self) -> list[CountShare]:
        """Partition counts near the new one with which fewer keys move, the smallest share first.
        None is below the old count.
        """
        return self._made(CountShare, "counts_that_move_less")

    @property
    def checklists(self) -> list[Checklist]:
        """What to do, for each kind of topic; empty where no key moves."""
        return self._made(Checklist, "checklists")

    @property
    def elsewhere_records(self) -> int | None:
        """The records that are neither where the partitioner before the change puts them, nor where
        a new one does: another partitioner or another partition count wrote them.
        """
        return self._given.get("elsewhere_records")

    @property
    def flows(self) -> list[Flow] | None:
        """How much goes from each partition to each, or stays. Absent without keys to count."""
        return self._made(Flow, "flows")

    @property
    def keys(self) -> int | None:
        """The distinct keys, including an empty one. Absent without keys to count, like the numbers
        below.
        """
        return self._given.get("keys")

    @property
    def moved(self) -> list[MovedKey] | None:
        """Every key that moves, in ascending order of their bytes. Absent without keys to count."""
        return self._made(MovedKey, "moved")

    @property
    def moved_keys(self) -> int | None:
        """The keys that move."""
        return self._given.get("moved_keys")

    @property
    def moved_records(self) -> int | None:
        """The records that move. Those that another partitioner wrote stay."""
        return self._given.get("moved_records")

    @property
    def null_key_records(self) -> int | None:
        """The records without a key."""
        return self._given.get("null_key_records")

    @property
    def records(self) -> int | None:
        """All records that were counted."""
        return self._given.get("records")

    @property
    def sampled(self) -> bool | None:
        """Whether only a sample of the keys was counted, because there were too many: then the
        numbers of keys, of moved records and of records elsewhere are those of the sample.
        """
        return self._given.get("sampled")

    @property
    def checklist(self) -> list[str]:
        """Deprecated: use `checklists`."""
        return self._given["checklist"]

    @property
    def missing_key(self) -> Policies:
        """Deprecated: use `null_key`."""
        return self._made(Policies, "missing_key")

    @property
    def missing_key_records(self) -> int | None:
        """Deprecated: use `null_key_records`."""
        return self._given.get("missing_key_records")


KeyVerdict: TypeAlias = Literal[
    "good",
    "fair",
    "poor",
]
"""How good a key is."""


MadeFrom: TypeAlias = Literal[
    "time",
    "time_uuid",
    "ulid",
    "sequence",
]
"""How the values of a field change with time."""


class PossibleKey(Result):
    """One or several fields as the key of every record. `key` is the busiest key."""

    @property
    def fields(self) -> list[str]:
        """The fields; the key is their text with a colon between."""
        return self._given["fields"]

    @property
    def verdict(self) -> KeyVerdict:
        """How good it is."""
        return self._given["verdict"]

    @property
    def sentence(self) -> str:
        """Why, in one sentence."""
        return self._given["sentence"]

    @property
    def heaviest_share(self) -> float:
        """Its share of all records, from 0 to 1."""
        return self._given["heaviest_share"]

    @property
    def distinct_keys(self) -> int:
        """Distinct keys; an estimate unless keys_exact."""
        return self._given["distinct_keys"]

    @property
    def keys_exact(self) -> bool:
        """Whether every distinct key was counted."""
        return self._given["keys_exact"]

    @property
    def records_per_key(self) -> float | None:
        """The records with a key divided by the distinct keys; null when no record has one."""
        return self._given["records_per_key"]

    @property
    def skew(self) -> float | None:
        """The records of the fullest partition divided by their mean: 1 is even. Null when no
        record has a key.
        """
        return self._given["skew"]

    @property
    def most_partitions(self) -> int:
        """With more partitions than this, the busiest key has more records than an average
        partition.
        """
        return self._given["most_partitions"]

    @property
    def null_key_records(self) -> int:
        """Records in which one of the fields is missing or empty."""
        return self._given["null_key_records"]

    @property
    def made_from(self) -> MadeFrom | None:
        """How its values change with time; null if they do not."""
        return self._given["made_from"]

    @property
    def split_entities(self) -> float | None:
        """The share of the entities with several records that have several keys, from 0 to 1; null
        without an entity that has several records.
        """
        return self._given["split_entities"]

    @property
    def key(self) -> str | None:
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


class KeyChoice(Answer):
    """Which field, or which fields together, make a good key: the document of `choose-key`.

    All counts of records are weighted: a row of weight 5 is five records.
    """

    @property
    def schema(self) -> int:
        """The version of this shape."""
        return self._given["schema"]

    @property
    def partitions(self) -> int:
        """The topic's partition count."""
        return self._given["partitions"]

    @property
    def records(self) -> int:
        """All records."""
        return self._given["records"]

    @property
    def entity(self) -> str | None:
        """The field that identifies what must stay in order, such as a customer; null where none
        was given or found.
        """
        return self._given["entity"]

    @property
    def entity_assumed(self) -> bool:
        """Whether the entity was guessed: most other fields stay the same for one value of it."""
        return self._given["entity_assumed"]

    @property
    def keys(self) -> list[PossibleKey]:
        """The possible keys, the best first."""
        return self._made(PossibleKey, "keys")

    @property
    def left_out(self) -> int:
        """How many fields are left out because others make better keys."""
        return self._given["left_out"]


Effect: TypeAlias = Literal[
    "used",
    "ignored",
    "refused",
    "deprecated",
    "unknown",
]
"""What a client does with a setting."""


class SettingFinding(Result):
    """What is known of one given setting."""

    @property
    def setting(self) -> str:
        """The setting's name as it was given; never its value, which might be a password."""
        return self._given["setting"]

    @property
    def effect(self) -> Effect:
        """What the client does with it."""
        return self._given["effect"]

    @property
    def text(self) -> str:
        """More details in one line; may be empty."""
        return self._given["text"]

    @property
    def source(self) -> str:
        """How this is known: the client that was run, or the source that was read."""
        return self._given["source"]


class ClientNote(Result):
    """What else to know about a client."""

    @property
    def text(self) -> str:
        """The note."""
        return self._given["text"]

    @property
    def source(self) -> str:
        """The source: what was run or read."""
        return self._given["source"]


class ClientLikeness(Result):
    """How a configuration compares with another partitioner."""

    @property
    def partitioner(self) -> str:
        """The other partitioner."""
        return self._given["partitioner"]

    @property
    def same_keys(self) -> bool:
        """Whether every key of one byte or more goes to the same partition."""
        return self._given["same_keys"]

    @property
    def same_empty_key(self) -> bool:
        """Whether the same happens to an empty key."""
        return self._given["same_empty_key"]

    @property
    def same_null_key(self) -> bool:
        """Whether the same happens without a key. Two clients that choose the partition when they
        send count as the same.
        """
        return self._given["same_null_key"]

    @property
    def remedy(self) -> str | None:
        """The setting that makes the client match the other one, or the line that installs
        copartition's partitioner; null where it already matches, and where neither does this.
        """
        return self._given["remedy"]

    @property
    def remedy_since(self) -> str | None:
        """The first version of the client that has this setting; an older one must be updated
        first. Null if all known versions have it.
        """
        return self._given["remedy_since"]

    @property
    def condition(self) -> str | None:
        """What else must be true for the client to match, now or with the remedy, as the words
        after "only if"; null if the settings are enough.
        """
        return self._given["condition"]

    @property
    def hook(self) -> str | None:
        """Where the client accepts code that makes it match, in the client's own words; null where
        it already matches, and where code cannot do this.
        """
        return self._given["hook"]

    @property
    def same_missing_key(self) -> bool:
        """Deprecated: use `same_null_key`."""
        return self._given["same_missing_key"]


class ProducerScope(Result):
    """One of several producers in a configuration."""

    @property
    def name(self) -> str:
        """Its service, profile and block of settings, in words."""
        return self._given["name"]

    @property
    def partitioner(self) -> str | None:
        """Its partitioner; null where the user's code or an unknown value decides."""
        return self._given["partitioner"]

    @property
    def like(self) -> ClientLikeness | None:
        """How it compares with the other partitioner; null where its own one is not known."""
        return self._made(ClientLikeness, "like")

    @property
    def settings(self) -> list[str]:
        """The names of its settings that affect partitions, or whose names suggest it."""
        return self._given["settings"]


class CheckedConfig(Answer):
    """What a client's configuration does to the partitions of its records."""

    @property
    def schema(self) -> int:
        """The version of this shape."""
        return self._given["schema"]

    @property
    def client(self) -> str:
        """The client's name."""
        return self._given["client"]

    @property
    def version(self) -> str | None:
        """The client version in the question; null is the current one."""
        return self._given["version"]

    @property
    def version_note(self) -> str | None:
        """Why the result may be wrong for the client's name: its version was not checked, or it
        leaves the tool's back end open. It is null if there is no such doubt.
        """
        return self._given["version_note"]

    @property
    def like_version_note(self) -> str | None:
        """The same for a version in the name of the other partitioner."""
        return self._given["like_version_note"]

    @property
    def resolved_to(self) -> str | None:
        """The client, its versions and the setting that decides, in words; null where the user's
        code decides, or an unknown value.
        """
        return self._given["resolved_to"]

    @property
    def partitioner(self) -> str | None:
        """The partitioner that decides; null for "cannot tell": the user's code or an unknown value
        decides, or the producers differ. The same is true of the next three members.
        """
        return self._given["partitioner"]

    @property
    def keyed(self) -> str | None:
        """What happens to a key, such as murmur2."""
        return self._given["keyed"]

    @property
    def empty_key(self) -> str | None:
        """What happens to an empty key, such as hashed."""
        return self._given["empty_key"]

    @property
    def null_key(self) -> str | None:
        """Where a record without a key goes; with sticky the client picks."""
        return self._given["null_key"]

    @property
    def settings(self) -> list[SettingFinding]:
        """The settings that affect partitions, or whose names suggest it, in the given order."""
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
        """How it compares with another partitioner; null where it is not known who decides."""
        return self._made(ClientLikeness, "like")

    @property
    def same_keys_by_default(self) -> list[str]:
        """The other clients whose default puts every key on the same partition."""
        return self._given["same_keys_by_default"]

    @property
    def other_keys_by_default(self) -> list[str]:
        """The other clients whose default puts keys on other partitions."""
        return self._given["other_keys_by_default"]

    @property
    def confirm(self) -> str:
        """How to check it on the running service, in words."""
        return self._given["confirm"]

    @property
    def cannot_tell(self) -> bool:
        """Whether it is not known where keys go. The command then exits with 3."""
        return self._given["cannot_tell"]

    @property
    def scopes(self) -> list[ProducerScope]:
        """Each producer, if the settings describe more than one."""
        return self._made(ProducerScope, "scopes")

    @property
    def other_services(self) -> list[str]:
        """The services and containers that are not counted as producers: servers, consumers,
        unrelated ones.
        """
        return self._given["other_services"]

    @property
    def missing_key(self) -> str | None:
        """Deprecated: use `null_key`."""
        return self._given["missing_key"]

    @property
    def taken_for(self) -> str | None:
        """Deprecated: use `resolved_to`."""
        return self._given["taken_for"]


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
        """Whether a current client does this when nothing is set."""
        return self._given["default"]

    @property
    def keyed(self) -> str:
        """What it does with a key."""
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
        """What it does with an empty key."""
        return self._given["empty_key"]

    @property
    def null_key(self) -> str:
        """What it does without a key."""
        return self._given["null_key"]

    @property
    def hashed_input(self) -> str:
        """What it hashes: key, or another input such as database."""
        return self._given["hashed_input"]

    @property
    def is_assumed(self) -> bool:
        """Whether the partition holds only if the given key is that other input."""
        return self._given["is_assumed"]


class SameHere(Result):
    """Two rules that cannot be told apart with this partition count."""

    @property
    def rules(self) -> list[str]:
        """The names of both."""
        return self._given["rules"]

    @property
    def part_at(self) -> int:
        """A larger partition count with which they differ: half as many again."""
        return self._given["part_at"]


class Explanation(Answer):
    """What partitioners do with one key."""

    @property
    def schema(self) -> int:
        """The version of this shape."""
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
        """The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys
        are redacted.
        """
        return self._given.get("key")

    @property
    def key_digest(self) -> str | None:
        """The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only
        where keys are redacted.
        """
        return self._given.get("key_digest")

    @property
    def key_hex(self) -> str | None:
        """The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are
        redacted.
        """
        return self._given.get("key_hex")

    @property
    def key_bytes(self) -> bytes | None:
        """The key's bytes; `None` for no key."""
        return None if self.key_hex is None else bytes.fromhex(self.key_hex)


# These names are deprecated.
Diagnosed = CheckedConfig
HashLuck = HashChance
Moved = Plan
MovedSide = PlanSide
SpreadOut = Spread
WhoPlaced = Identification
