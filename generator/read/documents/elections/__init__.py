"""Reads an election from a tally, whether it is a CSV file, a workbook, YAML or a Word table.

In a tally, a *count* is a figure that is not a candidate's votes, such as the total or the spoilt ballots. A
*race* is one post in one round of voting.
"""
