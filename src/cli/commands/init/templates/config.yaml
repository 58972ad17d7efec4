# Settings for the playbooks in this folder and below. Credentials never go here.

# The releases of infra that may work here. Raise it when you upgrade.
requires: ">=__release__"

# A stack owns what the playbooks create with its values: infra plan --stack dev
# Repositories that share one log need distinct stacks, such as shop-prod and blog-prod.
stacks:
__stackLines__

# An environment gives its stacks their values, and waits for those in its after: infra plan --env dev
environments:
__environmentLines__

# The stack of a command without --stack.
stack: __defaultStack__

# List every playbook, so that a step can move between them.
playbooks: [playbook.yaml]

# The event log records what each stack owns. It is .infra/eventlog.jsonl until you share it:
# eventlog: __logUrl__
