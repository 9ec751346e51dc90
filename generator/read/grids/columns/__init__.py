"""Maps a table's columns to the fields of a schema."""
