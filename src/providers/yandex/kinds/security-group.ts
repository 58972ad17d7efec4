import * as z from 'zod/mini';
import {
  canonicalJson,
  isJsonObject,
  isKnown,
  isMap,
  type JsonObject,
  jsonEquals,
  listAt,
  omit,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { opensToInternet } from '../../kit/dangers.ts';
import {
  choiceField,
  type InputPath,
  listField,
  numberField,
  objectField,
  problem,
  type Reading,
  rejected,
  textField,
} from '../../kit/inputs.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { DESCRIPTION, defineKind, reference } from '../define-kind.ts';
import type { Update } from '../inputs/change-modes.ts';
import { setField, sorted } from '../inputs/fields.ts';
import { cidrRule, descriptionRule, idRule } from '../inputs/formats.ts';
import { vpcName } from '../inputs/names.ts';
import type { Words } from '../kind-types.ts';
import type { LiveRule } from '../live-resource.ts';
import { hasPropertySyntax, properties, repeated } from '../yc/flag-values.ts';
import { base, bool, freeText, id, int, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { RULE_ID } from '../yc/rule-commands.ts';
import { network } from './network.ts';

const COMMAND = ['vpc', 'security-group'];
const STATUSES = ['CREATING', 'ACTIVE', 'UPDATING', 'DELETING'];
const PROTOCOLS: Readonly<Record<number, string>> = { [-1]: 'any', 1: 'icmp', 6: 'tcp', 17: 'udp' };
const PORT = { min: 0, max: 65_535 };
const ALL_PORTS = { from_port: PORT.min, to_port: PORT.max };
const SELF = 'self_security_group';
const ANY_CASE = { required: true, normalize: (text: string) => text.toLowerCase() };

/** The ways to name a rule's other end. */
const TARGETS = [
  textField('cidr', { rule: cidrRule }),
  listField(textField('cidrs', { rule: cidrRule }), { min: 1, max: 50, aliases: ['v4_cidr_blocks'] }),
  textField('security_group_dependency', { isStatic: true }),
  textField('security_group_id', { rule: idRule }),
  choiceField('predefined', [SELF, 'loadbalancer_healthchecks'], { aliases: ['predefined_target'] }),
];

const RULE_FIELDS = [
  choiceField('direction', ['ingress', 'egress'], ANY_CASE),
  choiceField('protocol', ['tcp', 'udp', 'icmp', 'any'], ANY_CASE),
  ...TARGETS,
  numberField('port', PORT),
  numberField('from_port', PORT),
  numberField('to_port', PORT),
  textField('description', { rule: descriptionRule() }),
];

const cidrs = listOf(z.string().check(z.regex(/^[0-9a-fA-F:./]{2,50}$/)));
const ruleRow = z.object({
  id,
  description: freeText,
  direction: word,
  protocol_name: z.optional(word),
  protocol_number: z.optional(int),
  ports: z.optional(z.object({ from_port: z._default(int, 0), to_port: z._default(int, 0) })),
  cidr_blocks: z.optional(z.object({ v4_cidr_blocks: cidrs, v6_cidr_blocks: cidrs })),
  security_group_id: z.optional(id),
  predefined_target: z.optional(word),
});

const row = z.object({
  ...base,
  network_id: id,
  status: z.optional(word),
  rules: listOf(ruleRow),
  default_for_network: bool,
});

type RuleRow = z.infer<typeof ruleRow>;

const IS_DEFAULT = { detail: 'It is the default group of its network, and is deleted with the network.', isUse: false };

const OPEN_RULE = opensToInternet({
  ports: ['protocol', 'port', 'from_port', 'to_port'],
  portsIn: ({ protocol, port, from_port: from = port ?? PORT.min, to_port: to = port ?? PORT.max }) => [
    { protocol: protocol === 'any' ? 'all' : String(protocol), from: Number(from), to: Number(to) },
  ],
  letsNothingIn: ({ direction }) => direction === 'egress',
});

export const securityGroup = defineKind({
  kind: 'security_group',
  service: 'vpc',
  noun: 'security group',
  dangers: { 'rules.cidr': OPEN_RULE, 'rules.cidrs': OPEN_RULE },
  plural: 'security groups',
  data: 'none',
  roles: { read: 'auditor', prefixes: ['vpc'] },
  order: { inventory: 6, import: 3, delete: 2 },
  fields: [
    DESCRIPTION,
    reference('network', network, 'replace', { required: true, flag: '--network-id' }),
    {
      input: setField(objectField('rules', RULE_FIELDS, readRule), { required: true, min: 1, max: 50 }, 'rule'),
      change: 'in place',
      isUnkeyed: true,
      takesAnyText: true,
      isSetAfterCreate: addsRulesLater,
    },
  ],
  peers: { list: 'rules', input: 'security_group_dependency', field: 'security_group_id', self: { predefined: SELF } },
  naming: { rule: vpcName },
  input: { hasWideLabels: true },
  uses: { noUse: { 'rules.id': 'part' } },
  health: { readyStatus: 'ACTIVE' },
  create: { flags: (desired) => repeated('--rule', addsRulesLater(desired) ? [] : rulesOf(desired), ruleArgument) },
  update: { commands: updateRules },
  row,
  live: (found) => {
    const rules = found.rules.map(liveRule);
    return {
      status: statusOf(found.status, STATUSES),
      rules,
      madeFor: found.default_for_network ? { kind: network.kind, id: found.network_id } : undefined,
      deletionObstacle: found.default_for_network ? IS_DEFAULT : null,
      fields: {
        description: found.description,
        network_id: found.network_id,
        rules: sorted(rules.map(({ content }) => content)),
      },
    };
  },
});

function readRule(written: ValueObject, path: InputPath): Reading {
  if ('port' in written && ('from_port' in written || 'to_port' in written))
    return rejected(path, 'A rule has either port, or from_port and to_port.', 'INPUT_CONFLICT');
  const rule = withPortRange(written);
  const targets = TARGETS.filter(({ key }) => key in rule).length;
  if (targets !== 1) {
    const detail = `A rule needs exactly one of ${TARGETS.map(({ key }) => `"${key}"`).join(', ')}.`;
    return rejected(path, detail, targets === 0 ? 'MISSING_KEY' : 'INPUT_CONFLICT');
  }
  const ranges = listAt(rule, 'cidrs');
  const value =
    ranges.length > 0 && isKnown(ranges) ? { ...omit(rule, ['cidrs']), ...rangesOf(ranges.map(String)) } : rule;
  return { value, problems: portProblems(rule, path) };
}

/** Accepts the ports as `yc` takes them: a single `port`, and the full range for `any`. */
function withPortRange({ port, ...rule }: ValueObject): ValueObject {
  if (port !== undefined) return { ...rule, from_port: port, to_port: port };
  const isAll = rule['from_port'] === PORT.min && rule['to_port'] === PORT.max;
  return isAll && rule['protocol'] === 'any' ? omit(rule, ['from_port', 'to_port']) : rule;
}

/** One form for declared and live ranges, so that they compare equal. */
function rangesOf(ranges: readonly string[]): JsonObject {
  const [first, ...more] = [...new Set(ranges)].sort();
  if (first === undefined) return {};
  return more.length === 0 ? { cidr: first } : { cidrs: [first, ...more] };
}

function portProblems(rule: ValueObject, path: InputPath): Reading['problems'] {
  const { protocol, from_port: from, to_port: to } = rule;
  const hasPorts = from !== undefined || to !== undefined;
  if (typeof protocol !== 'string' || (!hasPorts && protocol !== 'tcp' && protocol !== 'udp')) return [];
  if (protocol === 'icmp') return [problem(path, `A rule for ${protocol} has no ports.`)];
  if (from === undefined || to === undefined)
    return [problem(path, `A rule for ${protocol} needs from_port and to_port, or port.`, 'MISSING_KEY')];
  const isReversed = typeof from === 'number' && typeof to === 'number' && from > to;
  return isReversed ? [problem(path, `from_port ${from} is greater than to_port ${to}.`)] : [];
}

function rulesOf({ rules }: JsonObject): readonly JsonObject[] {
  return Array.isArray(rules) ? rules.filter(isJsonObject) : [];
}

/** The argument of `--rule` can't hold every description. Such a one is set by a command of its own. */
function isDescribedLater(rule: ValueObject): boolean {
  return hasPropertySyntax(textAt(rule, 'description'));
}

/** The group is then created empty, and gets its rules as in an update. */
function addsRulesLater(desired: ValueObject): boolean {
  return listAt(desired, 'rules').filter(isMap).some(isDescribedLater);
}

/** A rule as one argument. The command line asks for a port with every protocol but icmp. */
function ruleArgument(rule: JsonObject): string {
  const { description, direction, protocol, cidr, cidrs: ranges = cidr } = rule;
  const { from_port: from, to_port: to } = protocol === 'any' ? { ...ALL_PORTS, ...rule } : rule;
  return properties({
    description: isDescribedLater(rule) ? undefined : description,
    direction,
    'from-port': from,
    'to-port': to,
    protocol,
    'security-group-id': rule['security_group_id'],
    predefined: rule['predefined'],
    'v4-cidrs': ranges && [ranges].flat(),
  });
}

/** Sends only the difference. Of several equal live rules one is kept. */
function updateRules({ id: groupId, changed, actual, rules: live, update }: Update): readonly Words[] {
  if (changed['rules'] === undefined) return update;
  const before = live ?? rulesOf(actual).map((content) => ({ id: PLACEHOLDERS.ruleId(content), content }));
  const added = new Map(rulesOf(changed).map((rule) => [canonicalJson(rule), rule]));
  const removed = new Set(before.filter(({ content }) => !added.delete(canonicalJson(content))));
  const descriptions: Words[] = [];
  for (const [key, rule] of [...added].filter(([, one]) => isDescribedLater(one))) {
    const twin = [...removed].find(({ content }) => differOnlyInDescription(content, rule));
    if (twin !== undefined) {
      added.delete(key);
      removed.delete(twin);
    }
    const flags = [RULE_ID, twin?.id ?? PLACEHOLDERS.ruleId(rule), '--description', textAt(rule, 'description')];
    descriptions.push([...COMMAND, 'update-rule-meta', '--id', groupId, ...flags]);
  }
  const flags = [
    ...repeated('--add-rule', [...added.values()], ruleArgument),
    ...repeated('--delete-rule-id', [...removed], (rule) => rule.id),
  ];
  const isOnlyDescribed = flags.length === 0 && descriptions.length > 0;
  const edits = isOnlyDescribed ? [] : [[...COMMAND, 'update-rules', '--id', groupId, ...flags]];
  return [...update, ...edits, ...descriptions];
}

function differOnlyInDescription(one: JsonObject, other: JsonObject): boolean {
  return jsonEquals(omit(one, ['description']), omit(other, ['description']));
}

/** Keeps values that no playbook can declare, so that such a rule shows as a difference. */
function liveRule(rule: RuleRow): LiveRule {
  const protocol = protocolOf(rule);
  const { ports = ALL_PORTS } = rule;
  const content = {
    direction: rule.direction.toLowerCase(),
    protocol,
    ...(protocol === 'tcp' || protocol === 'udp' || !jsonEquals(ports, ALL_PORTS) ? ports : {}),
    ...targetOf(rule),
    ...(rule.description === '' ? {} : { description: rule.description }),
  };
  return { id: rule.id, content };
}

/** A name and a number that disagree are both kept, so that they match no declared protocol. */
function protocolOf({ protocol_name: shown, protocol_number: number }: RuleRow): string {
  const name = shown === undefined || shown === '' ? null : shown.toLowerCase();
  if (number === undefined) return name ?? 'not shown';
  const known = PROTOCOLS[number] ?? null;
  if (name === null) return known ?? String(number);
  return name === known ? known : `${name} (${number})`;
}

/** A rule with several targets, or none, matches no declared rule. */
function targetOf(rule: RuleRow): JsonObject {
  const networks = [...(rule.cidr_blocks?.v4_cidr_blocks ?? []), ...(rule.cidr_blocks?.v6_cidr_blocks ?? [])];
  const { security_group_id: group, predefined_target: predefined } = rule;
  const shown = {
    ...rangesOf(networks),
    ...(group === undefined ? {} : { security_group_id: group }),
    ...(predefined === undefined || predefined === '' ? {} : { predefined }),
  };
  return Object.keys(shown).length === 0 ? { predefined: '' } : shown;
}
