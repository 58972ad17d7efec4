import { ClientFailure, exhausted, invalid, precondition } from '../cli/failures.ts';
import { newId, VPC_PREFIX } from '../world/ids.ts';
import { checkDescription } from '../world/kinds.ts';
import type { Rule, SecurityGroup } from '../world/state.ts';
import type { Call } from './command.ts';
import { commandsOf, labelEdits } from './define.ts';
import { dependency, targetOf } from './lookup.ts';
import { parseRules, ruleJson } from './security-group-rules.ts';

const MAX_RULES = 50;

export const securityGroupCommands = commandsOf({
  kind: 'security_group',
  columns: ['id', 'name', 'description', 'network_id'],
  seconds: { create: 3, update: 2, delete: 2 },
  edits: {
    ...labelEdits('security_group'),
    'update-rules': { flags: { 'add-rule': 'repeat', 'delete-rule-id': 'list' }, apply: updateRules },
    'update-rule-meta': {
      flags: { 'rule-id': 'string', description: 'string' },
      required: ['rule-id'],
      apply: describeRule,
      view: (call, group) => ruleJson(namedRule(call, group)),
    },
  },
  createFlags: { 'network-id': 'string', 'network-name': 'string', rule: 'repeat' },
  updateFlags: { rule: 'repeat', 'clear-rules': 'bool' },
  view: ({ world }, group) => ({
    network_id: group.networkId,
    status: world.status(group, 'ACTIVE'),
    rules: (world.knobs.reverseRules ? [...group.rules].reverse() : group.rules).map(ruleJson),
    default_for_network: group.isDefault,
  }),
  create(call, base) {
    // The rules are read before anything is sent.
    const rules = withinQuota(parseRules(call, 'rule'));
    const network = dependency(call, 'network', call.flags);
    return { ...base, id: newId(VPC_PREFIX), networkId: network.id, isDefault: false, rules };
  },
  update(call, group) {
    const rules = withinQuota(parseRules(call, 'rule'));
    if (rules.length > 0 || call.flags.bool('clear-rules')) group.rules = rules;
  },
  beforeDelete(world, group) {
    if (group.isDefault) throw precondition(`Default security group ${group.id} can not be deleted`);
    const otherRules = world.all('security_group').flatMap((other) => (other === group ? [] : other.rules));
    const isAttached = world.interfaces().some((nic) => nic.securityGroupIds.includes(group.id));
    if (isAttached || otherRules.some((rule) => rule.securityGroupId === group.id))
      throw precondition(`Security group ${group.id} is in use`);
  },
});

function withinQuota(rules: readonly Rule[]): readonly Rule[] {
  if (rules.length > MAX_RULES) throw exhausted('Quota limit vpc.securityGroupRules.count exceeded');
  return rules;
}

function updateRules(call: Call): SecurityGroup {
  const added = parseRules(call, 'add-rule');
  const gone = call.flags.list('delete-rule-id');
  if (added.length + gone.length === 0) throw new ClientFailure('no rules to add or delete');
  const group = targetOf(call, 'security_group');
  for (const id of gone) if (!group.rules.some((rule) => rule.id === id)) throw invalid(`Invalid rule id ${id}`);
  group.rules = withinQuota([...group.rules.filter((rule) => !gone.includes(rule.id)), ...added]);
  return group;
}

function namedRule({ flags }: Call, { rules }: SecurityGroup): Rule {
  const rule = rules.find(({ id }) => id === flags.text('rule-id'));
  if (rule === undefined) throw invalid(`Invalid rule id ${flags.text('rule-id')}`);
  return rule;
}

function describeRule(call: Call): SecurityGroup {
  const group = targetOf(call, 'security_group');
  const named = namedRule(call, group);
  const description = call.flags.text('description') ?? named.description;
  checkDescription(description);
  group.rules = group.rules.map((rule) => (rule === named ? { ...rule, description } : rule));
  return group;
}
