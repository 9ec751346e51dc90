# Words by which cunwu recognises the files and questions of ../social_orgs_summary.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [社会组织有多少家]
