import { objectsAt } from '../../../../core/value-paths.ts';
import { type JsonObject, jsonEquals, objectOf, textAt } from '../../../../core/values/value.ts';
import { inEachElement, protects } from '../../../kit/dangers.ts';
import { withOmitted } from '../../generic/model/hooks.ts';
import { inherit } from '../../generic/model/inherit.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { warningOf } from '../../generic/model/unsafe-defaults.ts';
import { sameProtocol } from './firewall-rule.ts';
import { rulesOfOthers } from './overrides.ts';
import { COMPUTE_LINKS } from './resource-users.ts';
import {
  DENIES,
  DENIES_BY_PRIORITY,
  EVERYWHERE,
  LOSES_PORTS,
  LOSES_TARGETS_IN_POLICY,
  lacks,
  lostDenial,
  needsSource,
  OPEN_SOURCES,
  overridesDeny,
} from './traffic-rules.ts';

const POLICY = 'projects/acme-net/global/firewallPolicies/baseline';
const CHANGE = ['compute.firewallPolicies.update'];
const permissions = { create: CHANGE, update: CHANGE, delete: CHANGE, read: ['compute.firewallPolicies.get'] };

/** Google's default rules have the lowest priorities. */
export const isBuiltInRule = ({ priority }: JsonObject) => Number(priority) > 2_147_483_540;
const RULES = { key: 'priority', isBuiltIn: isBuiltInRule, weakens: overridesDeny, lossOf: lostDenial };

/** Each list of `match` that begins with `src` is a source. A `match` that is unknown until apply is a string. */
function allowsWithoutSource({ action, direction, match }: JsonObject): boolean {
  if (action !== 'allow' || (direction ?? 'INGRESS') !== 'INGRESS' || typeof match === 'string') return false;
  const lists = Object.keys(objectOf(match)).filter((key) => /^src\w+s$/.test(key));
  return lacks(objectOf(match), lists);
}

function whyWithoutSource(rules: readonly JsonObject[]) {
  const open = rules.find(allowsWithoutSource);
  if (open === undefined) return null;
  const subject = open['priority'] == null ? 'This ingress rule' : `The ingress rule ${open['priority']}`;
  return needsSource(subject, 'match: { srcIpRanges: [203.0.113.0/24] }', `srcIpRanges: [${EVERYWHERE}]`);
}

/** An update writes only the rules that change. */
function whyRuleOpens(next: JsonObject, live: JsonObject) {
  const open = objectsAt(live, 'rules').filter(allowsWithoutSource);
  const isAsLive = (rule: JsonObject) =>
    open.some(({ priority, match }) => priority === rule['priority'] && jsonEquals(match, rule['match']));
  return whyWithoutSource(objectsAt(next, 'rules').filter((rule) => !isAsLive(rule)));
}

const whyNewPolicyOpens = (policy: JsonObject) => whyRuleOpens(policy, {});
const whyOwnRuleOpens = (rule: JsonObject) => whyWithoutSource([rule]);

const policy = refine('compute.firewallPolicies', {
  example: { project: 'acme-net', name: 'baseline', description: 'Rules for every network' },
  input: { check: warningOf(whyNewPolicyOpens) },
  create: { refusal: whyNewPolicyOpens },
  update: { refusal: whyRuleOpens },
  changes: { fixed: ['shortName', 'policyType'] },
  lists: {
    // The two kinds below add elements, and Google adds default rules.
    shared: { rules: true, packetMirroringRules: true, associations: true },
    keyed: { rules: 'priority' },
    guarding: { rules: RULES, packetMirroringRules: { ...RULES, weakens: () => null } },
  },
  import: { listedIn: ['organizations/*', 'folders/*'] },
  dangers: {
    'rules.action': [
      ...DENIES_BY_PRIORITY,
      ...LOSES_TARGETS_IN_POLICY.map((one) => inEachElement('rules', 'priority', one)),
    ],
  },
  deletion: {
    refused: {
      listsUsers: {
        ...COMPUTE_LINKS,
        field: 'associations',
        nameOf: (association, policy) => `${policy}/associations/${textAt(objectOf(association), 'name')}`,
        remedy: 'Remove those associations first.',
      },
    },
  },
});

const rule = refine('compute.firewallPolicies.rules', {
  noun: 'firewall policy rule',
  example: {
    policy: POLICY,
    priority: 1000,
    action: 'deny',
    direction: 'INGRESS',
    match: { srcIpRanges: ['0.0.0.0/0'], layer4Configs: [{ ipProtocol: 'tcp', ports: ['3389'] }] },
  },
  traits: { isElement: true },
  input: { check: warningOf(whyOwnRuleOpens) },
  create: { refusal: whyOwnRuleOpens },
  update: { refusal: whyOwnRuleOpens },
  naming: {
    aliases: { firewallPolicy: ['policy'], name: ['priority'] },
    part: { of: policy.kind, list: 'rules', key: 'priority', type: 'FirewallPolicyRule' },
  },
  compare: {
    exact: ['match.layer4Configs'],
    same: { 'match.layer4Configs.ipProtocol': sameProtocol },
  },
  hooks: {
    afterRead: (seen, { live, target }) =>
      withOmitted(seen, async () => rulesOfOthers(live, target.entries?.() ?? [], isBuiltInRule)),
  },
  dangers: {
    'match.srcIpRanges': OPEN_SOURCES,
    'match.layer4Configs': LOSES_PORTS,
    action: [...DENIES, ...LOSES_TARGETS_IN_POLICY],
    enableLogging: protects(),
  },
  permissions,
  fields: { direction: { absent: 'INGRESS', alwaysWritten: true } },
});

const association = refine('compute.firewallPolicies.associations', {
  noun: 'firewall policy association',
  example: { policy: POLICY, name: 'shared', attachmentTarget: 'projects/acme-net/global/networks/shared' },
  naming: {
    aliases: { firewallPolicy: ['policy'] },
    part: { of: policy.kind, list: 'associations', key: 'name', type: 'FirewallPolicyAssociation' },
  },
  changes: { fixed: ['attachmentTarget', 'priority'] },
  permissions,
});

export const refinement = [
  inherit(
    policy,
    { from: rule, list: 'rules', key: 'priority' },
    { from: rule, list: 'packetMirroringRules', key: 'priority', except: ['action'] },
  ),
  rule,
  association,
];
