"""The year's end on a township's board: December, the bank, and three annual tables for each village."""
