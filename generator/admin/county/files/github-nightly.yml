# 每夜发布一次。公开的仓库 60 天没有动静，GitHub 会停用有定时的流水线，所以定时不写在 cunwu.yml 里。
# 停用以后，下一次推送会重新启用它。见手册的「放到别处」：cunwu docs ../手册
name: 村务公开（每夜）
on:
  schedule:
    - cron: "17 20 * * *" # 北京时间每天 4:17：展示期过了的名单下线，逾期的标出来
  workflow_dispatch:
jobs:
  report:
    # GitHub 只把失败通知给最后启用定时的人，而那可能是流水线自己。
    name: 失败了就开一个议题
    needs: publish
    if: always() && needs.publish.result != 'skipped'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      issues: write
    steps:
      # 失败的可能正是安装，所以这一步不用 cunwu。议题是公开的：只写固定的话和这次运行的链接。
      - name: 开一个议题，或关掉它
        env:
          RESULT: ${{ needs.publish.result }}
          TOKEN: ${{ github.token }}
          OWNER: ${{ github.repository_owner }}
          RUN: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
          TITLE_TEXT: 每夜的发布失败了
          BODY_TEXT: 期满的名单可能还在网上。请打开下面的运行，照它说的改正，再运行一次。每夜的发布成功以后，这个议题会自动关闭。不要在这里写任何人的个人信息。
        shell: python3 {0}
        run: |
          import json
          from os import environ
          from urllib.request import Request, urlopen

          MARKER = "<!-- cunwu-nightly -->"

          def call(method, path, fields=None):
              address = f"{environ['GITHUB_API_URL']}/repos/{environ['GITHUB_REPOSITORY']}/issues{path}"
              headers = {"Authorization": f"Bearer {environ['TOKEN']}", "Content-Type": "application/json"}
              content = json.dumps(fields).encode() if fields else None
              with urlopen(Request(address, content, headers, method=method), timeout=60) as response:
                  return json.load(response)

          issues = call("GET", "?state=open&creator=github-actions%5Bbot%5D&per_page=100")
          reports = [issue for issue in issues if (issue["body"] or "").startswith(MARKER)]
          if environ["RESULT"] == "success":
              for issue in reports:
                  call("PATCH", f"/{issue['number']}", {"state": "closed"})
          elif not reports:
              body = f"{MARKER}\n@{environ['OWNER']} {environ['BODY_TEXT']}\n\n{environ['RUN']}"
              call("POST", "", {"title": environ["TITLE_TEXT"], "body": body})
