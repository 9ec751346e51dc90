"""How releases are stored on disk: their folders, the files of each village, and compressed copies."""
