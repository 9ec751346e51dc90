"""The catalogue of what villages must disclose: schemas, due dates and statutes."""
