# Hooks for https://pre-commit.com. They run the infra that is on your PATH: see docs/reference/command-line.md.
- id: infra-fmt
  name: infra fmt --check
  entry: infra fmt --check
  language: system
  files: \.ya?ml$
  pass_filenames: false
- id: infra-validate
  name: infra validate
  entry: infra validate
  language: system
  always_run: true
  pass_filenames: false
