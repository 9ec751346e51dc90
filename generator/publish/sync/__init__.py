"""Syncs a clone with its server: the commits, the lists of persons and the receipts."""
