"""The one reader of tables, committed or imported: see ``read_table``."""
