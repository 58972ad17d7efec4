# Settings for the playbooks in this folder and below. Credentials never go here.

# The stack owns what its playbooks create.
stack: __stackValue__

# List every playbook of the stack, so that --prune keeps what the others declare.
playbooks: [playbook.yaml]

# The event log records what the stack owns. It is .infra/eventlog.jsonl until you share it:
# eventlog: gs://__bucket__/infra
