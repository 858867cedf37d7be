# Alerts for the metrics of `copartition watch --listen 127.0.0.1:9464`, as rules for Prometheus.
groups:
  - name: copartition
    rules:
      - alert: RecordsOnAWrongPartition
        # Not right after a partition was added: producers then use the old number for up to 5 minutes.
        expr: increase(copartition_wrong_records_total[5m]) > 0 unless changes(copartition_partitions[10m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.topic }}: a producer puts keys on the wrong partition"
          description: >-
            The order of these keys is lost, and joins miss records. `copartition identify -t {{ $labels.topic }}`
            names the client and the setting that fixes it.
      - alert: TopicIsNotWatched
        expr: absent(copartition_partitions) or copartition_unread_records > 1e6
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "copartition watch is gone, or too slow for {{ $labels.topic }}"
      - alert: TopicCannotBeRead
        # Wrong records are not counted meanwhile, so that the first alert cannot fire.
        expr: copartition_readable == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "copartition watch cannot read {{ $labels.topic }}"
          description: Its log has the reason, such as a missing Read ACL or a broker that is down.
