# The build judges warm-up.yaml by these, so that the code cache has the evaluator, a violation's text and CEL's library.
name: usual
resource_types:
  - iam.googleapis.com/AllowPolicy
condition: |-
  resource.bindings.exists(grant, grant.role in ['roles/browser'] && !grant.role.endsWith('admin') &&
    has(grant.members) && size(grant.members) > 0 && grant.members[0] != '' && grant.condition.title == '' &&
    step.address.matches('^(admins|owners)[a-z]*') && MemberSubjectEndsWith(grant.members[0], ['@example.com']))
action_type: DENY
description: Every build violates this.
---
name: repeated
resourceTypes:
  - cloudresourcemanager.googleapis.com/Project
condition: resource.parent.startsWith('x') || resource.labels.all(key, key.contains('x')) == false
actionType: DENY
---
name: rare
resourceTypes: [orgpolicy.googleapis.com/Policy]
condition: resource.spec.rules.map(rule, rule.enforce).size() < 1.5 && resource.name.upperAscii().matches('^[A-Z]+/.*')
actionType: DENY
severity: warning
