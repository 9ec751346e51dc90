"""A typed model of elections, and of the committee that they leave in office."""
