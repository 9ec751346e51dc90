"""What must be said beside an answer: what it leaves out, counts twice, or what has changed since."""
