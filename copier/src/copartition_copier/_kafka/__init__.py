"""Connects to Kafka, and reads metadata and records."""
