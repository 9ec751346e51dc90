"""What the desk's pages show, computed for their templates."""
