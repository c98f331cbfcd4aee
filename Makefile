# `make demo` parses a pack and `make test` checks the installation. Both need only Python 3.14 or later.
# `make help` lists the targets, from the comments that start with ##.
PYTHON ?= python3
VENV ?= .venv
BIN = $(VENV)/bin
BUILT_FROM = pyproject.toml hatch_build.py
# The folder of real papers. Tests that need them are skipped if it is absent.
AGENDAPARSE_PAPERS ?= ../shared
export AGENDAPARSE_PAPERS
# Python compiles modules as they are used. If it could not store them, each process would compile them again.
unexport PYTHONDONTWRITEBYTECODE
# Each worker collects all tests and builds its own fixtures, so more than a few mostly repeat work.
PYTEST = $(BIN)/pytest -n auto --maxprocesses 4 --dist worksteal
NEEDS_MORE = real_papers or cluster or s3 or browser
WINDOWS ?= build/windows
WINDOWS_TESTS = tests/tour.py tests/api tests/project tests/utils tests/cli tests/exporters tests/models tests/archive/inputs \
	tests/exporters/output_files tests/batch/test_supervisor.py tests/readers/test_read.py
# The build is pinned too, because the patterns that it compiles suit only one version of `regex`.
PIP_INSTALL = PIP_CONSTRAINT=constraints.txt PIP_BUILD_CONSTRAINT=constraints.txt $(BIN)/pip install --quiet --no-compile
UV_INSTALL = $(BIN)/uv pip install --quiet --python $(BIN)/python -c constraints.txt -b constraints.txt
# uv is several times faster than pip but ignores its settings, so pip is used if it has its own index or uv fails.
define install
@echo "Installing $(subst .,agendaparse,$(1)) in $(VENV), and compiling its patterns. This is done once."
@{ ! $(BIN)/pip config list | grep -Eq '\.(index-url|no-index)=' && $(PIP_INSTALL) --only-binary uv uv \
	&& $(UV_INSTALL) --reinstall-package agendaparse --editable '$(1)'; } || $(PIP_INSTALL) --editable '$(1)'
endef

.PHONY: check demo docs test test-nearest test-release test-model test-timing test-windows lint lint-scripts types imports
.PHONY: help precommit accuracy archives compare floors train schema bench tables constraints wheel lowest

##@ Start

demo: $(VENV)/installed ## parse a sample pack
	$(BIN)/agendaparse parse fixtures/packs/brackenshire-scrutiny/pack.pdf --format summary

# The tests of a bare `pytest`, on several cores. ARGS goes to pytest.
# They have no property tests, so this leaves out the plugin of Hypothesis, which would read the whole source.
test: $(VENV)/installed-test ## the short tests, which check an installation
	$(PYTEST) -p no:hypothesispytest $(ARGS)
	@echo "This sample of the tests checks the installation. To check a change, run 'make precommit'."

help: ## list these targets
	@awk -F ':.* ## ' '/^##@ / { print "\n" substr($$0, 5) } /^[a-z-]+:.* ## / { printf "  %-16s%s\n", $$1, $$2 }' Makefile

##@ Check a change

# mypy uses one core, so the tests run beside it. With BASE, the changes are those since that commit.
precommit: $(VENV)/installed-check ## check and test-nearest; run it before a commit
	$(MAKE) --no-print-directory --jobs=2 check test-nearest

check: lint types imports ## lint, types and the direction of imports

lint: $(VENV)/installed-check ## run ruff
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .

lint-scripts: node_modules/.package-lock.json ## run ESLint on the review page's scripts; needs Node.js 26
	node_modules/.bin/eslint --max-warnings 0 src/agendaparse/inspection/review

types: $(VENV)/installed-check ## run mypy
	$(BIN)/mypy

imports: $(VENV)/installed-check ## test the direction of imports
	$(BIN)/pytest --quiet -p no:hypothesispytest tests/project/test_architecture.py

test-nearest: $(VENV)/installed-check ## the quick tests of privacy, house styles and the changed files
	@files=$$($(BIN)/python -m tools.nearest_tests $(BASE)) \
		&& $(PYTEST) --quiet -p no:hypothesispytest --all-cases $$files $(ARGS)

# tests/support/markers.py explains which of these `.ci/run` leaves out.
# `ARGS=--explore` gives the property tests new random examples.
test-release: $(VENV)/installed-dev ## every test, except for those that measure time
	$(BIN)/python -m tests.support.extras
	$(PYTEST) -m "not timing" $(ARGS)

##@ Measure

# What the working tree changes in any papers, against BASE or the last release. `ARGS=--help` lists the options.
compare: $(VENV)/installed-check ## what a change does to any papers (PAPERS=folder)
	$(if $(PAPERS)$(ARGS),,$(error Name a folder of papers: make compare PAPERS=folder))
	$(BIN)/python -m tools.compare $(if $(PAPERS),"$(PAPERS)") $(if $(BASE),--base "$(BASE)") $(ARGS)

# Precision and recall for each kind of fact, and the facts gained and lost since the last run. Plain packs come first.
# `ARGS="WORD --show"` lists only the errors of some papers.
accuracy: $(VENV)/installed-check ## precision and recall for each kind of fact
	$(if $(ARGS),,$(BIN)/python -m tools.accuracy.plain fixtures/plain)
	$(BIN)/python -m tools.accuracy.report $(ARGS)

# Whole runs of real minutes, checked against themselves and their printed text. PAPERS names your own.
archives: $(VENV)/installed-check ## check whole runs of minutes against themselves (PAPERS=folder)
	$(BIN)/python -m tools.accuracy.archives "$(or $(PAPERS),$(AGENDAPARSE_PAPERS)/archives)" --cache build/archives $(ARGS)

# Speed and memory. `make bench ARGS=--help` lists the options. Without any, `test-timing` runs too.
bench: $(VENV)/installed-check $(if $(ARGS),,test-timing) ## measure speed and memory
	$(BIN)/python -m tools.benchmark.bench $(ARGS)

# Compare our tables with pdfplumber's and camelot's on every page, and update the record that a test checks.
tables: $(VENV)/installed-check ## compare our tables with pdfplumber's and camelot's
	$(BIN)/python -m tools.benchmark.tables --record

##@ Test elsewhere

# The tests that measure time, which other work on the machine can distort.
test-timing: $(VENV)/installed-check ## the tests that measure time, for an idle machine
	$(BIN)/pytest -m timing tests/robustness

# A new user's steps and the core tests, with Windows' Python under Wine. The script lists what it needs.
test-windows: ## a new user's steps and the core tests, under Wine
	sh tools/windows/setup.sh $(WINDOWS)
	$(WINDOWS)/python -m pytest -m "not ($(NEEDS_MORE))" $(WINDOWS_TESTS) $(ARGS)

# The model reader against llama.cpp with a tiny model, which tests the protocol and that every value is printed.
test-model: $(VENV)/installed-check ## the model reader against llama.cpp
	$(if $(shell command -v llama-server),,$(error This needs llama-server on the PATH. Install llama.cpp))
	$(MAKE) build/model/tiny.gguf
	$(BIN)/python -m tests.model_reader.real_server llama-server build/model/tiny.gguf

build/model/tiny.gguf:
	$(PYTHON) -m venv build/model
	build/model/bin/pip install --quiet gguf huggingface_hub safetensors
	build/model/bin/python tools/tiny_model.py $@

# The core tests with the lowest versions that pyproject.toml allows, in an environment of their own.
lowest: ## the core tests with the oldest allowed dependencies
	$(PYTHON) -m venv --clear build/lowest
	build/lowest/bin/pip install --quiet uv
	build/lowest/bin/uv pip install --quiet --python build/lowest/bin/python --resolution lowest-direct \
		--editable '.[all,fixtures,http,polars]' 'hypothesis>=6.179' 'jsonschema>=4.26' 'mypy>=2.5' 'pytest>=9.2' 'pytest-xdist>=3.9'
	build/lowest/bin/python -m pytest -q -n auto --maxprocesses 4 tests/models tests/versions tests/exporters tests/archive tests/readers/scan \
		tests/runtime tests/readers/test_read.py tests/api/test_api.py tests/api/test_errors.py tests/cli tests/display/test_pyplot.py

##@ Build and record

# The documentation and the API reference, in build/site. A warning fails the build.
docs: $(VENV)/installed-docs ## build the manual in build/site
	$(BIN)/mkdocs build --strict

# The wheel, installed alone in a clean environment with the newest dependencies, parses a fixture.
wheel: ## build the wheel, and try it in a clean environment
	rm -rf dist
	$(PYTHON) -m venv --clear build/clean
	build/clean/bin/pip wheel --quiet --no-deps --wheel-dir dist .
	build/clean/bin/pip install --quiet --no-compile dist/*.whl
	cd build && clean/bin/agendaparse parse ../fixtures/packs/wickmere-parish/agenda.pdf > /dev/null
	build/clean/bin/python -c "import agendaparse; print('wheel', agendaparse.__version__, 'works')"

schema: $(VENV)/installed-check ## write the JSON Schema again
	$(BIN)/agendaparse schema > docs/schema.json

# Raise the floors of the accuracy gate to the current scores. They are never lowered.
floors: $(VENV)/installed-check ## raise the floors of the accuracy gate to the current scores
	$(BIN)/python -m tools.accuracy.floors

# Fit the weights for kinds of papers and headings of minutes, and score them. `make train ARGS=--help` lists the options.
train: $(VENV)/installed-dev ## fit the weights for kinds of paper, item headings and pictures
	$(BIN)/python -m tools.training $(ARGS)

# Pin the newest versions of the development tools, the build backend and their dependencies, for Python 3.14 and later.
constraints: ## pin the newest versions of the development tools
	$(PYTHON) -m venv --clear build/uv
	build/uv/bin/pip install --quiet uv
	printf 'hatchling\neditables\nuv\n' | build/uv/bin/uv pip compile --quiet pyproject.toml - --extra dev --upgrade \
		--universal --python-version 3.14 --no-annotate --custom-compile-command 'make constraints' -o constraints.txt

node_modules/.package-lock.json: package.json package-lock.json
	npm ci --ignore-scripts --no-audit --no-fund

$(VENV)/bin/python:
	$(PYTHON) -m venv $(VENV)

$(VENV)/installed: $(BUILT_FROM) constraints.txt | $(VENV)/bin/python
	$(call install,.)
	@touch $@

# An extra of pyproject.toml, with pinned versions: installed-test, installed-check, installed-dev or installed-docs.
# An extra that another includes is not installed again.
INCLUDED_IN_check = test
INCLUDED_IN_dev = check docs test
$(VENV)/installed-%: $(BUILT_FROM) constraints.txt | $(VENV)/bin/python
	$(call install,.[$*])
	@touch $@ $(VENV)/installed $(addprefix $(VENV)/installed-,$(INCLUDED_IN_$*))
