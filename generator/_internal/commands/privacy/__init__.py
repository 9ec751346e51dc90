"""cunwu privacy and its verbs."""
