"""How earlier releases decoded the files that they published."""
