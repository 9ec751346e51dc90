"""Loads a county's configuration: schemas, statutes, due dates, settings, people and translations."""
