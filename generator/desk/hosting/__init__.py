"""What a desk needs to live beside its server: its clones, and the copy of its accounts."""
