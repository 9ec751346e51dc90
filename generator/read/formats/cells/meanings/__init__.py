"""Words that change what a row or a table means, such as "void" or "total", in every language.

Each YAML file here is one meaning, with a section for each language, and ``matcher`` finds its words in a
text. A section has these lists of plain phrases:

- ``words`` have the meaning. They may be the keys of a mapping, which gives each a value such as a factor.
- ``alone`` have the meaning only in a clause of their own, such as "returned", but not "returned deposit".
- ``except`` are longer phrases that contain such a word without its meaning, such as 计划生育.
- ``fillers`` may appear beside the words without changing them, such as "this" in "this entry is void".

A list is never complete, so a word that is missing here must not lead to a false figure where position or
arithmetic can raise the question.
"""
