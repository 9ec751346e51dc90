# Publishes the sample county, with the manual at /manual/, on GitHub Pages. The county is made by `cunwu init` and
# published by its own ci/install.sh and ci/publish.sh, as every county is; its log starts again with each run.
# The commits to content/ in this repository are replayed after the invented history, as they are by `make`.
# Set up once: Settings → Pages → Source "GitHub Actions"; for a domain of your own, the variable SITE_URL.
name: demo
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
concurrency:
  group: demo
jobs:
  publish:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # the commits to content/ become the demo's corrections
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: "3.12"
          cache: pip
          cache-dependency-path: requirements/run.lock
      - name: Build and install the wheel
        run: |
          pip install --quiet --require-hashes --no-deps -r requirements/run.lock
          pip wheel --quiet --no-deps --no-build-isolation --wheel-dir "$RUNNER_TEMP/wheel" .
          pip install --quiet --no-deps "$RUNNER_TEMP"/wheel/cunwu-*.whl
      - name: Publish the sample county and the manual
        env:
          SITE_URL: ${{ vars.SITE_URL || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}
          CUNWU_FORMAT: github
          CUNWU_STAGED: "1"
        run: |
          cunwu init "$RUNNER_TEMP/county" --sample --host github
          git -C "$RUNNER_TEMP/county" update-ref -d HEAD # keeps the files, and drops their history
          python scripts/demo.py --replay-into "$RUNNER_TEMP/county"
          cd "$RUNNER_TEMP/county"
          sh ci/install.sh
          git config user.name "github-actions[bot]"
          git config user.email "41898282+github-actions[bot]@users.noreply.github.com"
          sed -i "s|^site_url:.*|site_url: $SITE_URL|" site_config/county.yaml
          git commit --quiet --all --message "写上网站的地址"
          sh ci/publish.sh "$RUNNER_TEMP/www"
          cd "$RUNNER_TEMP"
          cp -rL www/current public
          rm -rf public/.until
          find public -type f -name '*.[gb][zr]' -delete
          cunwu docs public/manual
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: ${{ runner.temp }}/public
      - id: deploy
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
