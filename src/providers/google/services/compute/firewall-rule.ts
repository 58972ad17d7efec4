import { inlineValue } from '../../../../core/text/inline-value.ts';
import { holdsHidden } from '../../../../core/values/redaction-marks.ts';
import {
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  objectOf,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { containsPorts, containsRange } from '../../../kit/access-narrowing.ts';
import { gainedIn, wideningOfWhole } from '../../../kit/access-widening.ts';
import { type DangerRule, type DangerText, isInternet, protects, trafficText } from '../../../kit/dangers.ts';
import { given, pinned } from '../../definition/field-facts.ts';
import { refine, type Same } from '../../generic/model/kind-rules.ts';
import { warningOf } from '../../generic/model/unsafe-defaults.ts';
import { defaultNetworkOf } from './fields.ts';
import { warnIfLogsStayOff, withoutIdleLogs } from './network.ts';
import {
  DENIES,
  EVERYWHERE,
  hasNoSource,
  isOpen,
  LOSES_PORTS,
  LOSES_TARGETS,
  lacks,
  losesAll,
  MACHINE_TARGETS,
  needsSource,
  OPEN_SOURCES,
  portsIn,
  protocolName,
  rankOf,
  SOURCES,
} from './traffic-rules.ts';

export const sameProtocol: Same = (declared, live) => protocolName(String(declared)) === protocolName(String(live));

const isEgress = ({ direction }: JsonObject) => direction === 'EGRESS';

const allowsIngress = (rule: JsonObject) => (rule['direction'] ?? 'INGRESS') === 'INGRESS' && !lacks(rule, ['allowed']);

const NEEDS_SOURCE = needsSource(
  'This ingress rule',
  'sourceRanges: [203.0.113.0/24]',
  `sourceRanges: [${EVERYWHERE}]`,
);

const whyCreateOpens = (rule: JsonObject) => (allowsIngress(rule) && hasNoSource(rule) ? NEEDS_SOURCE : null);

/** Google writes the range of everybody into a rule that has no source. */
const isOpenByDefault = (rule: JsonObject) => hasNoSource(rule) || jsonEquals(rule['sourceRanges'], [EVERYWHERE]);

/** A step may leave the sources to others: it then keeps the live ones, or manages nothing that the rule allows. */
function whyUpdateOpens(next: JsonObject, live: JsonObject, _name: string, declared: JsonObject) {
  if (!allowsIngress(next) || !hasNoSource(declared) || !isOpenByDefault(next)) return null;
  return isOpenByDefault(live) && lacks(declared, ['allowed']) ? null : NEEDS_SOURCE;
}

const openedByGoogle: Same = (_, live, __, rule) => hasNoSource(rule) && jsonEquals(live, ['0.0.0.0/0']);

/** A rule that loses the last of these lists applies to everything. */
function keptIfLast(lists: readonly string[]) {
  return Object.fromEntries(lists.map((list) => [list, (declared: ValueObject) => lacks(declared, lists)]));
}

const TARGETS = ['targetTags', 'targetServiceAccounts', 'destinationRanges'];

/** People also read what the open rule admits, which no edit need show. */
function withTraffic(found: DangerText, rule: JsonObject): DangerText {
  const words = typeof found === 'string' ? { text: found } : found;
  const ranges = hasNoSource(rule) ? [EVERYWHERE] : listOf(rule['sourceRanges']).filter(isInternet);
  const traffic = holdsHidden(rule['allowed'] ?? null) ? undefined : trafficText(ranges.join(', '), portsIn(rule));
  return { ...words, inShort: `${words.text}, for ${traffic ?? ranges.join(', ')}` };
}

/** Judges the whole firewall rule. It is set on `allowed`, which every rule that lets something in has. */
function opensRule(
  needsBothSides: boolean,
  describe: (had: JsonObject, has: JsonObject) => DangerText | false,
): DangerRule {
  return {
    kind: 'public-access',
    needsBothSides,
    find: (_, [before], [after]) => {
      const [had, has] = [objectOf(before?.holders[0]), objectOf(after?.holders[0])];
      const text = isOpen(has) && describe(had, has);
      return text === false ? [] : [text];
    },
  };
}

const NO_SOURCE = opensRule(false, (had, has) => {
  const allowed = has['allowed'] ?? null;
  const wasAsOpen = isOpen(had) && containsPorts(portsIn(had), portsIn(has));
  return hasNoSource(has) && !wasAsOpen && `no source, which means "0.0.0.0/0", allowed ${inlineValue(allowed)}`;
});

const OPENS_EVERY_MACHINE = opensRule(true, (had, has) => {
  if (losesAll(had, has, TARGETS)) return withTraffic('it opens every machine of the network', has);
  return losesAll(had, has, MACHINE_TARGETS) && withTraffic('it opens every machine in its destinationRanges', has);
});

const MOVES_AHEAD = opensRule(
  true,
  (had, has) =>
    isOpen(had) && rankOf(has) < rankOf(had) && withTraffic(`it overrides more rules at priority ${rankOf(has)}`, has),
);

const GAINS_TARGETS = wideningOfWhole((had, has) => {
  if (!isOpen(had) || !isOpen(has)) return [];
  const covers = (known: Json, target: Json) => known === target || containsRange(known, target);
  const limiting = TARGETS.filter((list) => !lacks(had, [list]));
  return limiting
    .flatMap((list) => gainedIn(list, listOf(had[list]), listOf(has[list]), covers))
    .map((words) => withTraffic(words, has));
}, 'public-access');

export const refinement = refine('compute.firewalls', {
  noun: 'firewall rule',
  summary: '{direction:state}, network {network:id}',
  example: {
    project: 'acme-net',
    name: 'ssh-from-iap',
    network: 'shared',
    sourceRanges: ['35.235.240.0/20'],
    allowed: [{ IPProtocol: 'tcp', ports: ['22'] }],
  },
  import: { reshape: withoutIdleLogs },
  input: { check: (rule) => [...warningOf(whyCreateOpens)(rule), ...warnIfLogsStayOff(rule)] },
  create: { refusal: whyCreateOpens },
  update: { refusal: whyUpdateOpens },
  changes: {
    knownInDepth: true,
    changeable: ['logConfig'],
    fixed: ['network', 'direction'],
    // A rule can't change between allowing and denying.
    canUpdateTo: {
      allowed: (_, __, rule) => lacks(rule, ['denied']),
      denied: (_, __, rule) => lacks(rule, ['allowed']),
    },
  },
  compare: {
    keptByPrune: { ...keptIfLast(SOURCES), ...keptIfLast(['destinationRanges']) },
    // An entry without ports means all ports.
    exact: ['allowed', 'denied'],
    same: { sourceRanges: openedByGoogle, 'allowed.IPProtocol': sameProtocol, 'denied.IPProtocol': sameProtocol },
  },
  lists: { sets: ['sourceRanges', 'destinationRanges', 'sourceTags', 'targetTags', 'allowed.ports', 'denied.ports'] },
  choices: {
    // Google refuses a rule that has both tags and service accounts.
    alternatives: [
      ['sourceTags', 'sourceServiceAccounts'],
      ['targetTags', 'targetServiceAccounts'],
    ],
  },
  dangers: {
    sourceRanges: OPEN_SOURCES,
    allowed: [NO_SOURCE, OPENS_EVERY_MACHINE, LOSES_TARGETS, GAINS_TARGETS, LOSES_PORTS, MOVES_AHEAD],
    denied: DENIES,
    'logConfig.enable': protects(),
  },
  fields: {
    network: pinned(given(({ resource }) => defaultNetworkOf(resource))),
    sourceRanges: {
      absent: given(({ holder }) => (!isEgress(holder) && hasNoSource(holder) ? [EVERYWHERE] : null)),
      alwaysWritten: true,
    },
    destinationRanges: { absent: given(({ holder }) => (isEgress(holder) ? [EVERYWHERE] : null)), alwaysWritten: true },
  },
});
