"""Opens a clerk's file and gives its sheets as the office program shows them."""
