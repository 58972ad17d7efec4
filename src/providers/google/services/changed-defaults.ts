// The defaults of Google's that a search leaves out only while they are harmless. Each rule says how one has been
// changed for the worse. It gives a danger for each change, so that a further one is news and an undone one is not.

import type { OrphanDanger } from '../../../core/documents/authors-and-unmanaged.ts';
import { inlineValue } from '../../../core/text/inline-value.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { objectsAt } from '../../../core/value-paths.ts';
import { type JsonObject, listOf, textAt } from '../../../core/values/value.ts';
import { ALL_PORTS, containsPorts, containsRange, type Ports } from '../../kit/access-narrowing.ts';
import type { Asset } from '../definition/audit-names.ts';
import { named } from '../definition/creator-marks.ts';
import { EVERYWHERE, hasNoSource, letsNothingIn, portsIn } from './compute/traffic-rules.ts';

/** Whether a stack or a state has the resource of this name, in the default's own service. */
type IsOwned = (name: string) => boolean;

interface WatchedDefault {
  readonly kind: string;
  /** Matches `SERVICE/NAME`. */
  readonly name: RegExp;
  /** Takes the item of the kind's list. */
  readonly dangersOf: (live: Asset, isOwned: IsOwned) => readonly OrphanDanger[];
}

/** The terms of the sink's own filter. The sink `_Required` keeps these logs. */
const LEAVES_TO_REQUIRED =
  /(NOT\s+|-)LOG_ID\("(cloud|external)audit\.googleapis\.com\/(activity|system_event|access_transparency)"\)|\bAND\b/gi;

function dangersOfSink({ attributes: sink, home }: Asset, isOwned: IsOwned): readonly OrphanDanger[] {
  // The resources of the kind `logging.exclusions` are this sink's exclusions.
  const exclusions = objectsAt(sink, 'exclusions').filter(
    ({ name, disabled }) => disabled !== true && !isOwned(`${home}/exclusions/${name}`),
  );
  const filter = textAt(sink, 'filter');
  const hasOtherFilter = filter.replace(LEAVES_TO_REQUIRED, '').trim() !== '';
  return [
    ...(sink['disabled'] === true ? ['the default sink is turned off'] : []),
    ...exclusions.map((one) => `the exclusion ${textAt(one, 'name')} drops ${inlineValue(textAt(one, 'filter'))}`),
    ...(hasOtherFilter ? [`the default sink keeps only ${inlineValue(filter)}`] : []),
  ].map((text) => ({ kind: 'protection-off', text }));
}

const RETENTION_DAYS = 30;

function dangersOfBucket({ attributes }: Asset): readonly OrphanDanger[] {
  const days = Number(attributes['retentionDays']) || RETENTION_DAYS;
  const text = `retentionDays is ${days}, where Google set ${RETENTION_DAYS}`;
  return days < RETENTION_DAYS ? [{ kind: 'data-expiry', text }] : [];
}

/** The rules of the default network, as Google creates them. */
const RULES: Readonly<Record<string, { readonly source: string; readonly allowed: readonly JsonObject[] }>> = {
  'default-allow-ssh': { source: EVERYWHERE, allowed: [{ IPProtocol: 'tcp', ports: ['22'] }] },
  'default-allow-rdp': { source: EVERYWHERE, allowed: [{ IPProtocol: 'tcp', ports: ['3389'] }] },
  'default-allow-icmp': { source: EVERYWHERE, allowed: [{ IPProtocol: 'icmp' }] },
  'default-allow-internal': {
    source: '10.128.0.0/9',
    allowed: ['tcp', 'udp', 'icmp'].map((IPProtocol) => ({ IPProtocol })),
  },
};

function portsText({ protocol, from, to }: Ports): string {
  if (from === ALL_PORTS.from && to === ALL_PORTS.to)
    return protocol === 'all' ? 'all protocols' : `all of ${protocol}`;
  return `${protocol}:${from === to ? from : `${from}-${to}`}`;
}

function dangersOfRule({ name, attributes: rule }: Asset): readonly OrphanDanger[] {
  const made = RULES[lastId(name)];
  if (made === undefined || letsNothingIn(rule)) return [];
  const network = lastId(textAt(rule, 'network')) || 'default';
  const sources = hasNoSource(rule) ? [EVERYWHERE] : listOf(rule['sourceRanges']).map(String);
  // A single address needs no prefix length.
  const isFurther = (source: string) => !containsRange(made.source, source.includes('/') ? source : `${source}/32`);
  const ports = portsIn(rule).filter((one) => !containsPorts(portsIn(made), [one]));
  return [
    ...[...ports.map(portsText), ...sources.filter(isFurther)].map((more) => `the default rule now admits ${more}`),
    ...(network === 'default' ? [] : [`it has a default rule's name, and opens the network ${network}`]),
  ].map((text) => ({ kind: 'public-access', text }));
}

const WATCHED_DEFAULTS: readonly WatchedDefault[] = [
  { kind: 'logging.sinks', name: named('logging', 'sinks/_Default'), dangersOf: dangersOfSink },
  { kind: 'logging.buckets', name: named('logging', 'buckets/_Default'), dangersOf: dangersOfBucket },
  {
    kind: 'compute.firewalls',
    name: named('compute', `firewalls/(${Object.keys(RULES).join('|')})`),
    dangersOf: dangersOfRule,
  },
];

export function watchedDefault({ service, name }: Asset): WatchedDefault | undefined {
  return WATCHED_DEFAULTS.find((one) => one.name.test(`${service}/${name}`));
}
