"""Detects personal data in a text or a row: numbers, names, and sensitive details about persons.

A "hit" is a span that looks personal; see ``Match`` in ``privacy.leaks``. A "fact" is a keyword for an
illness, for welfare or for being a minor. A "label" is the word that says what a number is, such as 电话
(phone). "Normalised" text is in capitals, with one form of each digit and sign; see ``normalise``.
"""
