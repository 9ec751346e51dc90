"""Red flags: questions for the auditor about records that pass every check, and the answers to them.

A *red flag* is a rule, such as "a payment was split to avoid a threshold", and a *flag* is one case that it
finds. A *thing* is a record that payments belong to, such as a project or a contract. A flag's *subject* is
what it is about, and determines its id.
"""
