"""View models for the desk's templates."""
