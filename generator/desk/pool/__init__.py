"""A bounded pool of processes with a bounded queue. It knows nothing of pages or submissions."""
