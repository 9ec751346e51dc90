"""What the law tells a villager: how to apply, whom to ask, and when an answer is due."""
