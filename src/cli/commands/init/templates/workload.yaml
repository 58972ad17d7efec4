# The values of the stack __name__. They override the playbook's variables.
__place__
