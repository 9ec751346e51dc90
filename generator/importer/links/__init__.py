"""Links the entries of an imported ledger to the projects, contracts and meetings that they belong to."""
