"""Recognises personal data in a text or a row: numbers, names, and the facts that go with them."""
