# Settings for the playbooks in this folder and below. Credentials never go here.

# A stack is an environment. It owns what the playbooks create with its values: infra plan --stack dev
stacks:
__stackLines__

# The stack of a command without --stack.
stack: __stackValue__

# No stack changes another stack's resource without --take-over.
exclusive: true

# List every playbook, so that --prune keeps what the others declare.
playbooks: [playbook.yaml]

# The event log records what each stack owns. It is .infra/eventlog.jsonl until you share it:
# eventlog: gs://__bucket__/infra
