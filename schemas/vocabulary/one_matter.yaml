# Words by which cunwu recognises the files and questions of ../one_matter.yaml. See ../README.md.
fields:
  筹资:  # Funds raised
    aliases: [村民筹资]
disclosure:
  answers:
    summary:
      asked: [一事一议每人交多少钱, "{项目}每人出多少", 集资修的花了多少, 筹资筹劳]
