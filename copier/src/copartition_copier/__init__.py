"""The topic copier: copies a Kafka topic to a new one, and checks a copy.

For its usage, run `python -m copartition.copy --help`. All modules of this package are private.
`_main.py` starts a command, and `_native` is the module in `copier/rust/`, which reads logins.
Each subpackage imports only from those below it:

- `_commands`: `copier.py` runs a copy, and `check.py` runs `--check`. Start reading there.
- `_resume`: decides where a run starts, and audits a doubtful progress.
- `_write`: places, sorts and checks the uncopied records, and writes them in transactions.
- `_compare`: compares the records of two topics, for the check and the audit.
- `_kafka`: authenticates, sends admin requests, and reads records.
- `_shared`: options, output, the topic snapshot, the external sort, and the stored progress.

They share these terms:

- The old topic is read, and the new topic is written.
- The progress is the stored record of which old records are copied (`progress.py`). The reverse
  progress is that of a copy from the new topic back to the old one.
- A record's time is its Kafka timestamp, in milliseconds since the epoch.
- A record's rank is its position in the order in which the copier writes (`backlog.py`).
- A key is split if it has records on several partitions.
- A record of the new topic is foreign if another producer than the copier wrote it.
- `starts` and `ends` have one offset per partition. An end is exclusive.
- `allow` has the values of `--allow`, each of which gives up one guarantee (`options.py`).
"""

from copartition_copier._native import __version__ as __version__
