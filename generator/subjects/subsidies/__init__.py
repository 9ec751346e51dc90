"""A typed model of the subsidies of a village: schemes, and the batches in which they are paid."""
