"""Turns a village's files into typed records, and yields a finding for whatever cannot be read.

Start at ``package_reader``. ``formats`` turns bytes into cells, and ``grids`` turns cells into rows. Code
that decides what a file means belongs here, whether the file was committed or imported.
"""
