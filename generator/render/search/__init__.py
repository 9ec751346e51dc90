"""Search indexes that a phone can load, and their pages.

``ranking.js`` picks an answer whose ``asked`` matches the question, allowing for synonyms.txt. Failing that,
``meaning.js`` picks the answer or article that has the question's subjects and the kind of thing asked for.
On English pages ``english.js`` comes first. It compares the stems of a question with the English answers and
the English index, and leaves to ``ranking.js`` what only the translated terms of vocabulary.txt can find.
"""
