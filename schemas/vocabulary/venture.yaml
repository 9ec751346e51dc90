# Words by which cunwu recognises the files and questions of ../venture.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [公益创投给了谁, 公益创投有多少钱]
