import { memberAt, valueAt } from '../../../../core/value-paths.ts';
import { contains, parseCidr } from '../../../../core/values/cidr.ts';
import { canonicalJson, type JsonObject, listOf, objectOf, type ValueObject } from '../../../../core/values/value.ts';
import { ALL_PORTS, containsPorts, implies, type Ports } from '../../../kit/access-narrowing.ts';
import { guardsUntilDeleted } from '../../../kit/access-widening.ts';
import { type DangerRule, denies, isInternet, opensToInternet } from '../../../kit/dangers.ts';
import type { ForeseenRefusal } from '../../generic/model/kind-rules.ts';

// The dangers that firewall rules, the rules of firewall policies and Cloud Armor's rules share.

export const EVERYWHERE = '0.0.0.0/0';
const DEFAULT_PRIORITY = 1000;

const PROTOCOLS: Readonly<Record<string, string>> = {
  1: 'icmp',
  6: 'tcp',
  17: 'udp',
  50: 'esp',
  51: 'ah',
  132: 'sctp',
};

export const protocolName = (protocol: string) => PROTOCOLS[protocol] ?? protocol.toLowerCase();

/** Cloud Armor puts a status behind the action: `deny(403)`. */
function isDeny({ action, denied }: JsonObject): boolean {
  return listOf(denied).length > 0 || String(action).startsWith('deny');
}

export function letsNothingIn(rule: JsonObject): boolean {
  const { direction, action, disabled } = rule;
  return isDeny(rule) || action === 'goto_next' || disabled === true || direction === 'EGRESS';
}

/** The ports of a firewall rule, or of the `match` of a policy's rule. */
export function portsIn({ allowed, layer4Configs = allowed }: JsonObject): readonly Ports[] {
  return listOf(layer4Configs).flatMap((element) => {
    const { IPProtocol, ipProtocol = IPProtocol, ports } = objectOf(element);
    const protocol = protocolName(String(ipProtocol));
    if (listOf(ports).length === 0) return { protocol, ...ALL_PORTS };
    return listOf(ports).map((range) => {
      const [from, to = from] = String(range).split('-');
      return { protocol, from: Number(from), to: Number(to) };
    });
  });
}

export const OPEN_SOURCES = opensToInternet({ ports: ['allowed', 'layer4Configs'], portsIn, letsNothingIn });

/** In words, what `has` takes of the protocols whose ports `had` limits. Both are as for `portsIn`. */
function freedTraffic(had: JsonObject, has: JsonObject): readonly string[] {
  const whole = (protocol: string) => [{ protocol, ...ALL_PORTS }];
  const protocols = new Set(portsIn(had).map(({ protocol }) => protocol));
  const freed = [...protocols].filter(
    (one) => containsPorts(portsIn(has), whole(one)) && !containsPorts(portsIn(had), whole(one)),
  );
  if (freed.length > 0 && containsPorts(portsIn(has), whole('all'))) return ['every protocol and port'];
  return freed.map((one) => `every ${one} port`);
}

/** An entry without `ports` allows every port. For a rule that is open to the internet, that is `public-access`. */
export const LOSES_PORTS: DangerRule = {
  kind: 'protection-off',
  needsBothSides: true,
  isRelative: true,
  find: (_, __, ___, [had, has]) => {
    if (has['disabled'] === true) return [];
    if (!lacks(has, ['allowed']))
      return isOpen(has) ? [] : freedTraffic(had, has).map((traffic) => `it now allows ${traffic}`);
    const [before, after] = [objectOf(had['match']), objectOf(has['match'])];
    if (has['action'] !== 'allow' || isDeny(had) || isOpenInPolicy(has)) return [];
    return freedTraffic(before, after).map((traffic) => `rule ${has['priority'] ?? 0} now allows ${traffic}`);
  },
};

const isInForce = (rule: JsonObject) => isDeny(rule) && rule['disabled'] !== true && rule['preview'] !== true;

/** The first rule of a policy that matches decides, so a new one that comes earlier may let denied traffic pass. */
export function overridesDeny(rule: JsonObject, all: readonly JsonObject[]): string | null {
  if (isDeny(rule) || rule['disabled'] === true) return null;
  const directionOf = ({ direction = 'INGRESS' }: JsonObject) => direction;
  const rankOf = ({ priority = 0 }: JsonObject) => Number(priority);
  const later = all.find(
    (one) => isInForce(one) && directionOf(one) === directionOf(rule) && rankOf(one) > rankOf(rule),
  );
  return later === undefined ? null : `the new rule ${rankOf(rule)} comes before rule ${rankOf(later)}, which denies`;
}

export function lostDenial(rule: JsonObject): string | null {
  return isInForce(rule) ? `rule ${rule['priority'] ?? 0} no longer denies` : null;
}

const SOURCE_SETS = ['srcSecureTags', 'srcAddressGroups', 'srcFqdns', 'srcRegionCodes', 'srcThreatIntelligences'];
const inMatch = (key: string) => `match.${key}`;

export const MACHINE_TARGETS = ['targetTags', 'targetServiceAccounts', 'targetSecureTags'];

/** A rule applies to what any list of a group names, and to everything if the group is empty. */
const SCOPES: Readonly<Record<string, readonly string[]>> = {
  sources: [
    ...['sourceRanges', 'sourceTags', 'sourceServiceAccounts'],
    ...['srcIpRanges', 'config.srcIpRanges', ...SOURCE_SETS].map(inMatch),
  ],
  destinations: ['destinationRanges', ...['destIpRanges', 'destAddressGroups', 'destFqdns'].map(inMatch)],
  machines: MACHINE_TARGETS,
  networks: ['targetResources'],
  ports: ['denied', inMatch('layer4Configs')],
};

/** A rule without any list of a group applies to each such thing. */
const TARGET_LISTS: Readonly<Record<string, readonly string[]>> = {
  machine: MACHINE_TARGETS,
  network: ['targetResources'],
  'load balancer': ['targetForwardingRules'],
};

export function losesAll(had: JsonObject, has: JsonObject, lists: readonly string[]): boolean {
  return !lacks(had, lists) && lacks(has, lists);
}

/** The danger of a rule for which `isJudged` holds, if it loses the last of its targets of one sort. */
function losesTargets(kind: DangerRule['kind'], isJudged: (rule: JsonObject) => boolean): DangerRule {
  return {
    kind,
    needsBothSides: true,
    isRelative: true,
    judgesResource: true,
    find: (_, __, ___, [had, has]) => {
      if (isDeny(has) || has['disabled'] === true || !isJudged(has)) return [];
      const subject = 'action' in has ? `rule ${has['priority'] ?? 0}` : 'it';
      return Object.entries(TARGET_LISTS).flatMap(([target, lists]) =>
        losesAll(had, has, lists) ? `${subject} loses its targets, and now applies to every ${target}` : [],
      );
    },
  };
}

function isOpenInPolicy(rule: JsonObject): boolean {
  return !letsNothingIn(rule) && listOf(valueAt(rule, 'match.srcIpRanges')).some(isInternet);
}

/** For a firewall rule that is not open to the internet. An open one has dangers of its own. */
export const LOSES_TARGETS = losesTargets('role-gained', (rule) => !isOpen(rule));

/** `goto_next` counts, because it lets traffic past the policy's later rules that deny. */
export const LOSES_TARGETS_IN_POLICY = [
  losesTargets('public-access', isOpenInPolicy),
  losesTargets('role-gained', (rule) => !isOpenInPolicy(rule)),
];

/** One text for each address range, tag, or port of a protocol: `tcp:22`. */
function scopeOf(rule: JsonObject, paths: readonly string[]): readonly string[] {
  const items = paths.flatMap((path) => listOf(valueAt(rule, path)));
  return items.flatMap((item) => {
    if (typeof item === 'string') return item;
    const { IPProtocol, ipProtocol = IPProtocol, ports, name } = objectOf(item);
    if (ipProtocol === undefined) return canonicalJson(name ?? item);
    const protocol = protocolName(String(ipProtocol));
    return listOf(ports).length === 0 ? protocol : listOf(ports).map((port) => `${protocol}:${port}`);
  });
}

function portsOf(text: string): readonly Ports[] {
  const [IPProtocol = '', ...ports] = text.split(':');
  return portsIn({ allowed: [{ IPProtocol, ports }] });
}

function covers(scope: string, outer: string, inner: string): boolean {
  if (outer === inner || outer === '*') return true;
  if (scope === 'ports') return containsPorts(portsOf(outer), portsOf(inner));
  const [wide, narrow] = [parseCidr(outer), parseCidr(inner)];
  // A baseline has only the fingerprint of a range that was removed.
  return narrow === null ? outer === EVERYWHERE : wide !== null && contains(wide, narrow);
}

const EXPRESSION = ['match', 'expr', 'expression'];

/** A rule with a lower number comes first. */
export const rankOf = ({ priority }: JsonObject) => Number(priority ?? DEFAULT_PRIORITY);

function lossesOf(had: JsonObject, has: JsonObject): readonly string[] {
  const narrowed = Object.entries(SCOPES).filter(([scope, paths]) => {
    const [before, after] = [scopeOf(had, paths), scopeOf(has, paths)];
    const wanted = before.length > 0 ? before : [EVERYWHERE];
    return after.length > 0 && !wanted.every((inner) => after.some((outer) => covers(scope, outer, inner)));
  });
  const [rank, newRank] = [rankOf(had), rankOf(has)];
  const [test = '', newTest = ''] = [had, has].map((rule) => String(memberAt(rule, EXPRESSION) ?? ''));
  return [
    ...(implies(test, newTest) ? [] : ['has another expression, and may deny less']),
    ...narrowed.map(([scope]) => `no longer denies for some ${scope}`),
    ...(newRank > rank ? [`yields to more rules at priority ${newRank}`] : []),
  ];
}

/** The dangers of a resource that is one rule. */
export const DENIES = [
  denies((rule) => (isInForce(rule) ? 'the rule' : null), lossesOf),
  guardsUntilDeleted('the rule no longer denies', isInForce),
];

/** The dangers of the rules in a policy. */
export const DENIES_BY_PRIORITY = [
  denies((rule) => (isInForce(rule) ? `rule ${rule['priority']}` : null), lossesOf),
  guardsUntilDeleted('its rules no longer deny', ({ rules }) => listOf(rules).map(objectOf).some(isInForce)),
];

export const SOURCES = ['sourceRanges', 'sourceTags', 'sourceServiceAccounts'];

export function lacks(rule: ValueObject, lists: readonly string[]): boolean {
  return lists.map((list) => rule[list] ?? []).every((list) => Array.isArray(list) && list.length === 0);
}

export function hasNoSource(rule: ValueObject): boolean {
  return lacks(rule, SOURCES);
}

/** The refusal of an ingress rule that allows, and has no source. `some` and `everybody` are lines to write. */
export function needsSource(rule: string, some: string, everybody: string): ForeseenRefusal {
  return {
    code: 'MISSING_KEY',
    detail: `${rule} has no source, which would let everybody in.`,
    hint: `Name its sources, as in ${some}. For everybody, write ${everybody}. To let nobody in, remove the rule.`,
  };
}

export function isOpen(rule: JsonObject): boolean {
  const admitsAll = hasNoSource(rule) || listOf(rule['sourceRanges']).some(isInternet);
  return admitsAll && !lacks(rule, ['allowed']) && !letsNothingIn(rule);
}
