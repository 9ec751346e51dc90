"""Computes the answers that items declare: one text for page, search, shared picture and speech.

An item is a kind of record that villages disclose, such as the ledger, and a ``Resource`` is one record. The
"lead" of a record is its first answer, which opens its page; the column with the role "lead" is the one that
names a row. A "span" is the time that an answer covers, in words. A record is "held back" if no figure may
count it, usually because it has errors. ``village_data.once(f, x)`` is ``f(village_data, x)``, cached.
"""
