# The values of the stack __name__. They override the playbook's workload.
project: __project__
