"""The incremental build: detects changed villages, renders them in workers and writes the output."""
