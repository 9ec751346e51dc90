"""The disclosure items: their schemas, due dates and statutes."""
