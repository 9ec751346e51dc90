"""Plans, stages, activates and rolls back releases of the site."""
