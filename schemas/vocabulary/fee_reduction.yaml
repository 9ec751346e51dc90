# Words by which cunwu recognises the files and questions of ../fee_reduction.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [给企业减免了多少收费, 涉企收费降了多少]
