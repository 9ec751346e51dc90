"""Asks about what no total can settle: signs, sides, states of payment and remarks."""
