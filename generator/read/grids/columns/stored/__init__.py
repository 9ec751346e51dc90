"""Code that exists only for tables that earlier versions published."""
