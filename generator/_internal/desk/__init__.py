"""The clerk's desk: sheets are handed in, corrected, reviewed and approved in a browser."""
