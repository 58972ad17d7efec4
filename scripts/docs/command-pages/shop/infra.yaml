stack: prod
stacks:
  prod: { playbooks: [shop.yaml] }
