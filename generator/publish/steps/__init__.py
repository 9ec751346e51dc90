"""The steps that a deployment shares with the commands. Each does its work, and prints its report."""
