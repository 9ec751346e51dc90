# Every target works from a fresh clone: it prepares .venv first (see scripts/setup.sh).
.DEFAULT_GOAL := site
.PHONY: site serve desk check quick test test-system soak soak-pipelines soak-wine soak-seeds format bench bench-city bench-desk lighthouse audit lock catalogue docs clean
MAKEFLAGS += --no-print-directory

PORT ?= 8000
python := .venv/bin/python

site: ## replay the sample's history in build/demo, and build its site into site/
	@sh scripts/setup.sh run
	$(python) scripts/demo.py

serve: ## build the site, and show it and the audit site on this machine
	@sh scripts/setup.sh run
	$(python) scripts/demo.py --port $(PORT)

desk: ## try the county's desk on the sample county, with an account for each role
	@sh scripts/setup.sh run
	.venv/bin/cunwu desk --demo --home build/desk $(OPTIONS)

check: ## check the content without building
	@sh scripts/setup.sh run
	.venv/bin/cunwu check

# mypy uses one core, so it runs beside pytest; it ends first, and pytest's closing line is the last printed.
# Hypothesis's plugin, which only the soak needs, would parse every module of the program in each worker.
types_and_tests = ($(1)) & types=$$!; $(python) -m pytest -p no:hypothesispytest --dist worksteal $(2); tests=$$?; wait $$types && exit $$tests

# Python compiles only the modules that the tests load. With this variable set, setup.sh would compile every library.
test test-system soak: export PYTHONDONTWRITEBYTECODE =

test: ## lint, imports, types, and the first tier of tests, which needs Python, git and sh
	@sh scripts/setup.sh test
	.venv/bin/ruff check .
	.venv/bin/ruff format --check .
	.venv/bin/lint-imports --no-cache --no-logo
	$(call types_and_tests,.venv/bin/mypy,-n logical)

quick: test

# mypy runs again, for Windows and with the types of the extras.
test-system: ## the second tier; installs Chromium, nginx, Caddy, sshd and more with apt, as root or by sudo
	@sh scripts/setup.sh system
	$(call types_and_tests,.venv/bin/mypy --config-file tests/whole/windows/mypy.ini,-n 2 --tier system --durations 15)

soak: ## the pipelines on real tools, walks in WebKit and under Wine, further seeds of the models, fuzzing, and every property with all its examples
	@sh scripts/setup.sh soak
	@$(MAKE) --jobs 3 --keep-going soak-pipelines soak-wine soak-seeds

offline_soak := tests/whole/pipelines tests/whole/browser/test_webkit.py

soak-pipelines:
	sh scripts/loopback_only.sh $(python) -m pytest -m soak --durations 10 $(offline_soak)

soak-wine:
	$(python) -m pytest -m soak tests/whole/windows

# The other two parts are long walks that use one core each, so this part takes the time that they leave.
soak-seeds:
	nice -n 5 $(python) -m pytest -n 2 --dist worksteal --tier both -m "soak or hypothesis" --hypothesis-profile soak \
		--durations 10 $(addprefix --ignore ,$(offline_soak) tests/whole/windows)

format: ## put the code in the form `make test` asks for
	@sh scripts/setup.sh test
	.venv/bin/ruff check --fix .
	.venv/bin/ruff format .

bench: ## count calls, and time a commit, builds, a pipeline and the first make; OPTIONS="--only hugo,pipeline,server --runs 1"
	@sh scripts/setup.sh system
	@sh scripts/setup.sh bench
	$(python) -m tests.bench $(OPTIONS)

bench-city: ## build 4,338 villages: time, memory, disk; OPTIONS="--tmpfs --villages 500"
	@sh scripts/setup.sh system
	$(python) -m tests.bench.city $(OPTIONS)

bench-desk: ## the county's desk under 100 clerks; OPTIONS="--villages 30 --clerks 10 --seconds 20 --think 2"
	@sh scripts/setup.sh system
	$(python) -m tests.bench.desk $(OPTIONS)

lighthouse: ## measure the pages as a cheap phone on a slow line meets them (needs node and npm)
	@sh scripts/setup.sh system
	.venv/bin/cunwu build
	$(python) scripts/lighthouse.py

audit: ## ask for known weaknesses of all that is locked (needs the network)
	@sh scripts/setup.sh run
	$(python) scripts/audit.py

lock: ## write requirements/*.lock anew; UPGRADE=1 takes newer versions
	@sh scripts/setup.sh system
	@sh scripts/lock.sh

catalogue: ## regenerate the message catalogues, and the schemas' index, English tables and digests
	@sh scripts/setup.sh test
	$(python) -m tests.catalogue
	$(python) -m tests.shipped_schemas

docs: ## write the generated parts of docs/ anew
	@sh scripts/setup.sh test
	$(python) -m tests.whole.manual.generated

clean: ## remove all that was made here, .venv too
	rm -rf site site-audit build .venv .mypy_cache .ruff_cache .pytest_cache .hypothesis *.egg-info
	find . -name __pycache__ -type d -prune -exec rm -rf {} +
