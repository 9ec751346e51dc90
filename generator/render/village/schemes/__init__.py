"""The page of each subsidy scheme."""
