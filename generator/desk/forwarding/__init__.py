"""Hands requests that take real work to the pool of processes, and brings their responses back."""
