"""The books that earlier releases published, where they were read differently."""
