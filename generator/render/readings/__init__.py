"""Reads records back to their authors. The commit hook waits for this code, so it loads no templates.

A "reading" is a short summary of how a file was understood, such as "1,000 + money in 500 − money out 200 =
1,300". The author compares it with their own figures.
"""
