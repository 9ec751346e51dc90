title: Willow Village rules
adopted: 2026-09-12
articles:
  - Put rubbish in the bins. Do not dump it in the stream or burn it.
  - In a dry season, fields are watered in the order posted at the pump house.
  - Keep dogs on a lead on village roads.
  - Keep weddings and funerals simple.
  - Neighbours who cannot agree may ask the village committee to mediate.
