"""Red flags on changes after publication.

A correction's ``shown`` is set if the published page changed although the record's file did not. A table's
``entered`` changes are those that a person made, without the figures that were only recomputed.
"""
