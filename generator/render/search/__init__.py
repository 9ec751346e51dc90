"""Search indexes that a phone can load, and their pages.

The build prepares every answer as a statement that begins with its own scope. On the phone, ``ranking.js``
orders the answers, articles, rows and pages by the words that they share with the query. It interprets no
question and computes no figure, so what it shows is true whatever was asked.
"""
