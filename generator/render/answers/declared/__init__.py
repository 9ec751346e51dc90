"""Computes an answer from the rule that an item's schema declares.

A rule (``AnswerRule``) has sentences with placeholders such as ``{金额:sum}``, which name a column and an
operation. ``pieces_of`` splits such a "wording" into (text, column, operation). Each sentence has a
``RowChoice``, which selects its rows. A rule with ``each`` gives one answer for every value of that column.
"""
