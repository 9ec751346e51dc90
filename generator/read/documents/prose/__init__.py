"""Extracts the title, dates and articles from prose, in committed files and in imported ones.

The modules share these terms. A *label* is the numeral at the start of a line, and the labels of one list
share a *style*; see ``article_numbers.Label``. The style ``NAMED`` is that of 第一条 and "Article 1". The
*count* is the sequence of the articles' numbers. A *point* is a numbered item inside an article, and a
*passage* is a paragraph that belongs to no numbered article.
"""
