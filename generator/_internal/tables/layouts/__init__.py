"""The ways in which clerks lay a table out, each turned into plain cells."""
