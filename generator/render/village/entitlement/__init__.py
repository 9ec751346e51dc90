"""The calculator "What my household can get", which applies published rates (called "standards")."""
