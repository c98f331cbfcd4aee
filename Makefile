# `make demo` parses a pack on a fresh machine, `make test` checks everything. Both need only Python 3.11 or later.
PYTHON ?= python3
VENV ?= .venv
BIN = $(VENV)/bin
BUILT_FROM = pyproject.toml hatch_build.py $(wildcard src/agendaparse/readers/pdf/*.[ch])

.PHONY: demo docs test test-model quick lint types tests wheel lowest accuracy archives floors train schema bench tables

demo: $(VENV)/installed
	$(BIN)/agendaparse parse fixtures/packs/brackenshire-scrutiny/pack.pdf --format summary

test: lint types tests

# Lint, types and the tests that need no browser, cluster, OCR or real papers.
quick: lint types
	$(BIN)/pytest -n auto --dist worksteal --quick

lint: $(VENV)/installed-dev
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .

types: $(VENV)/installed-dev
	$(BIN)/mypy

tests: $(VENV)/installed-dev
	$(BIN)/pytest -n auto --dist worksteal

# The model reader against a real server with a tiny model, which tests the protocol and that every value is printed.
test-model: $(VENV)/installed-dev build/model/installed
	$(BIN)/python -m tests.model_reader.real_server build/model/bin/transformers

build/model/installed:
	$(PYTHON) -m venv build/model
	build/model/bin/pip install --quiet torch==2.13.0 'transformers[serving]'
	touch $@

# The documentation and the API reference, in build/site. A warning fails the build.
docs: $(VENV)/installed-docs
	$(BIN)/mkdocs build --strict

# The wheel, installed alone in a clean environment, parses a fixture.
wheel: $(VENV)/installed-dev
	rm -rf build dist
	$(BIN)/python -m build --wheel
	$(PYTHON) -m venv --clear build/clean
	build/clean/bin/pip install --quiet dist/*.whl
	cd build && clean/bin/agendaparse parse ../fixtures/packs/wickmere-parish/agenda.pdf > /dev/null
	build/clean/bin/python -c "import agendaparse; print('wheel', agendaparse.__version__, 'works')"

# Precision and recall for each kind of fact, and the facts gained and lost since the last run.
accuracy: $(VENV)/installed-dev
	$(BIN)/python -m tests.gate.accuracy

# The core tests with the lowest versions that pyproject.toml allows, in an environment of their own.
lowest:
	$(PYTHON) -m venv --clear build/lowest
	build/lowest/bin/pip install --quiet uv
	build/lowest/bin/uv pip install --quiet --python build/lowest/bin/python --resolution lowest-direct \
		--editable '.[all,fixtures,polars]' 'hypothesis>=6.100' 'jsonschema>=4.20' 'pytest>=8'
	build/lowest/bin/python -m pytest -q tests/models tests/versions tests/exporters tests/archive tests/readers/scan \
		tests/readers/test_read.py tests/test_api.py tests/test_errors.py tests/cli

# Whole runs of real minutes, checked against themselves and their printed text. It takes a few minutes.
archives: $(VENV)/installed-dev
	$(BIN)/python ../shared/score/archives.py ../shared/archives --cache build/archives $(ARGS)

# Raise the floors of the accuracy gate to the current scores. They are never lowered.
floors: $(VENV)/installed-dev
	$(BIN)/python -m tests.gate.floors

# Fit the weights for kinds of papers and headings of minutes, and score them. `make train ARGS=--help` lists the options.
train: $(VENV)/installed-dev
	$(BIN)/python -m tools.training $(ARGS)

schema: $(VENV)/installed-dev
	$(BIN)/python -m agendaparse.schema

# Speed and memory. `make bench ARGS=--help` lists the options.
bench: $(VENV)/installed-dev
	$(BIN)/python -m tools.benchmark.bench $(ARGS)

# Compare our tables with pdfplumber's and camelot's on every page, and update the record that a test checks.
tables: $(VENV)/installed-dev
	$(BIN)/python -m tools.benchmark.tables --record

$(VENV)/bin/python:
	$(PYTHON) -m venv $(VENV)

$(VENV)/installed: $(BUILT_FROM) | $(VENV)/bin/python
	$(BIN)/pip install --quiet --editable .
	touch $@

$(VENV)/installed-docs: $(BUILT_FROM) | $(VENV)/bin/python
	$(BIN)/pip install --quiet --editable '.[docs]'
	touch $@ $(VENV)/installed

$(VENV)/installed-dev: $(BUILT_FROM) | $(VENV)/bin/python
	$(BIN)/pip install --quiet --editable '.[dev]'
	touch $@ $(VENV)/installed $(VENV)/installed-docs
