"""The data that later steps keep about a row: its record, its figures and the answers of the clerk."""
