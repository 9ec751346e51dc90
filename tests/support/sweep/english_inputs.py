"""The records and sheets of a county whose every input is English."""

from __future__ import annotations

import io

from PIL import Image, ImageDraw

VILLAGE = "content/northvale/oakfield"
RECORDS = {
    "finance/2026-07.csv": """\
date,description,category,income,expense,balance
2026-07-01,Opening balance,,,,52000
2026-07-08,Fish pond rent,Rental income,8000,,60000
2026-07-20,Canal repair,Construction,,7200,52800
2026-07-21,Printer toner,Office costs,,300,52500
""",
    "finance/2026-08.csv": """\
date,description,category,income,expense,balance
2026-08-01,Opening balance,,,,52500
2026-08-09,Market stall fees,Stalls,450,,52950
2026-08-14,Road patching,Construction,,6000,46950
2026-08-14,Road patching,Construction,,6000,40950
""",
    "subsidy_totals/2026Q3.csv": "subsidy,households,amount\nSeed grant,21,10500\n",
    "election/2026-08-16.yaml": """\
title: Committee election
date: 2026-08-16
registered_voters: 612
turnout: 540
candidates:
  - {name: Ada Fenwick, post: Chair, sex: female, votes: 342, result: elected}
  - {name: Ben Oakes, post: Chair, sex: male, votes: 187, result: not elected}
""",
    "village_rules/2026.yaml": """\
title: Oakfield rules
adopted: 2026-09-12
articles:
  - {title: Rubbish, text: Put rubbish in the bins.}
  - {title: Dogs, text: Keep dogs on a lead.}
""",
}
# Records with everyday mistakes, for the sake of their findings.
MISTAKES = {
    "finance/2026-10.csv": """\
date,description,income,expense,balance,colour
2026-10-01,Opening balance,,,100,
2026-10-32,Seeds,,40,60,
2026-10-05,,abc,,70,
2026-11-06,Paint,5,5,99,red
""",
    "election/2026-10-04.yaml": """\
registered_voters: 100
turnout: 140
candidates:
  - {name: Cy Marsh, post: Chair, sex: unknown, votes: 30, result: elected}
  - {name: Di Lowe, result: maybe}
""",
    "village_rules/2025.yaml": "title: Old rules\narticles: []\n",
    "subsidy_totals/2026Q2.csv": "subsidy,households\nSeed grant,many\n",
}
# The files that a clerk brings, which are outside the county.
SHEETS = {
    "sheet.csv": """\
Date,Reference,Details,Money in,Money out,Balance
2026-09-01,,Opening balance,,,40950
2026-09-04,TX1,Orchard lease,1200,,42150
2026-09-18,TX2,Pump repair,,700,41450
""",
    "wrong.csv": """\
Date,Reference,Details,Money in,Money out,Balance
2026-09-01,,Opening balance,,,40950
2026-09-04,TX1,Orchard lease,12oo,,42150
2026-09-18,TX2,Pump repair,,700,99
""",
    "statement.csv": """\
Transaction Date,Details,Amount,Running Balance
2026-07-08,Fish pond rent,8000.00,60000.00
2026-07-20,Canal repair,-7200.00,52800.00
2026-07-25,Account fee,-15.00,52785.00
""",
    "tally.csv": "Candidate,Votes\nCy Marsh,300\nDi Lowe,200\nInformal,2\nTotal,502\n",
    "payees.csv": "name,area_mu,rate,amount\nEli Brook,5,100,500\nFay Dunn,3.5,100,350\n",
}


def receipt_picture() -> bytes:
    """Return a striped PNG that stands in for a receipt."""
    picture = Image.new("L", (800, 600), "white")
    pen = ImageDraw.Draw(picture)
    for row in range(0, picture.height, 40):
        pen.line((0, row, picture.width, row), "black")
    content = io.BytesIO()
    picture.save(content, "PNG")
    return content.getvalue()
