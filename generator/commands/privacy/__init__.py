"""cunwu privacy and its subcommands."""
