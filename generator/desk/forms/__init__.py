"""Makes every form act on the state that its page showed, once, and keeps its input if it is refused."""
