# Words by which cunwu recognises the files and questions of ../petitions.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [反映的问题办了多少, 群众诉求办了几件]
