# The build judges a plan by these, to fill the code cache of policies, of patterns and of the CEL library.
name: ordinary
resourceTypes: [compute.googleapis.com/Subnetwork, sqladmin.googleapis.com/Instance]
condition: |-
  resource.name.matches('^(dev|prod)-[a-z0-9-]*') || resource.name.matches('(eu|us)$') ||
  resource.name.matches('^a\\.(?:1[6-9]|2\\d)+.*') || size(step.dangers) > 0 || !has(resource.region)
actionType: ALLOW
---
name: rare
resourceTypes: [google.*]
condition: "[step.location].map(one, one.upperAscii()).size() < 1.5 && duration('60s') > duration('1s')"
actionType: DENY
