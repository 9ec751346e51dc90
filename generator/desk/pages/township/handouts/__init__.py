"""What a township passes on after approval: all posters, all messages, and who still owes what."""
