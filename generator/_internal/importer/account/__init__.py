"""Gives every filled cell its fate: taken, understood, or left out with a reason."""
