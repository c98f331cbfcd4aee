# `make docs` builds the documentation into build/site. docs/site_hooks.py adds the home page and the API reference.
site_name: agendaparse
site_dir: build/site
strict: true
use_directory_urls: false # so that the site also works when it is opened from disk
exclude_docs: |
  *.py
  __pycache__/
nav:
  - Home: index.md
  - The five parts:
      - membership.md
      - agenda.md
      - minutes.md
      - reports.md
      - rag-tables.md
  - The three uses:
      - parse.md
      - archives.md
      - briefings.md
      - notebooks.md
  - Installing:
      - getting-started.md
      - upgrading.md
  - Other records:
      - decisions.md
      - actions.md
      - interests.md
      - applications.md
      - work-plans.md
      - tables.md
      - figures.md
      - text.md
  - Other inputs and programs:
      - formats.md
      - ocr.md
      - other-libraries.md
      - records.md
      - in-your-application.md
  - Checking and correcting:
      - review.md
      - troubleshooting.md
      - profiles.md
      - privacy.md
      - model.md
  - Using an archive:
      - queries.md
      - search.md
      - archive-linking.md
      - export.md
  - Reference:
      - accuracy.md
      - known-limits.md
      - performance.md
      - command-line.md
      - frames.md
      - archive-tables.md
      - diagnostics.md
      - input-sizes.md
  - Python API:
      - api.md
      - reference/functions.md
      - reference/models.md
      - reference/archives.md
      - reference/plots.md
      - reference/errors.md
  - For contributors:
      - contributing/where-to-fix.md
      - contributing/design.md
      - contributing/gate.md
      - contributing/accuracy-studies.md
      - contributing/archive-internals.md
hooks:
  - docs/site_hooks.py
theme:
  name: readthedocs
  highlightjs: false # it would be loaded from another site
extra_css:
  - site.css
validation:
  anchors: warn
  omitted_files: warn # every page must be in the navigation
markdown_extensions:
  - toc:
      permalink: true
plugins:
  - search
  - mkdocstrings:
      handlers:
        python:
          paths: [src]
          options:
            docstring_options:
              warn_missing_types: false
              returns_multiple_items: false
              returns_named_value: false
            extensions:
              - docs/field_docstrings.py
            inherited_members: true
            filters: ["!^_", "!^model_"]
            members_order: source
            show_if_no_docstring: true
            show_root_heading: true
            show_root_full_path: false
            show_signature_annotations: true
            show_source: false
