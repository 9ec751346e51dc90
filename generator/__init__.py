"""cunwu (村务): villages' records become checked, published sites.

Programs use ``cunwu`` or ``generator.api``. What is in ``generator._internal`` may change with any commit.
"""
