"""Maps the columns of a sheet's table to the fields of a schema."""
