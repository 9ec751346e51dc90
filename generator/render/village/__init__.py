"""Pages of one village.

An "item" is a kind of record, such as the ledger, and a ``Resource`` is one record. An "obligation" is one
period of one item that the village should disclose. A link's ``chip`` is its status badge. A "thing" is a
subject with a page of its own, such as a project. The "stock" page is the one that the built-in templates
make.
"""
