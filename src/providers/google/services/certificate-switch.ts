// Refuses an update that takes a serving certificate off a load balancer while its successor is not issued.

import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { displayObject, type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import { about } from '../../kit/linking.ts';
import type { Target } from '../../read-records.ts';
import { domainsAt, valuesIn } from '../definition/replacement-conflicts.ts';
import { ApiKind } from '../generic/model/collections.ts';
import { NO_RULES } from '../generic/model/kind-rules.ts';
import { Resource } from '../generic/model/resource.ts';
import { lookUp } from '../generic/read/observe.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { relativeName } from '../tables/names.ts';
import { successors as ofManager } from './certificatemanager/replacement-conflicts.ts';
import { successors as ofCompute } from './compute/replacement-conflicts.ts';

/** The kinds that serve certificates, each with the field that lists them. */
const LISTS: Readonly<Record<string, string>> = {
  'compute.targetHttpsProxies': 'sslCertificates',
  'compute.targetSslProxies': 'sslCertificates',
  'certificatemanager.certificateMaps.certificateMapEntries': 'certificates',
  'networkservices.gateways': 'certificateUrls',
};

const KINDS: Readonly<Record<string, string>> = {
  sslCertificates: 'compute.sslCertificates',
  certificates: 'certificatemanager.certificates',
};

const DOMAINS = domainsAt('managed.domains', 'subjectAlternativeNames', 'sanDnsnames');

interface Certificate {
  readonly name: string;
  readonly domains: readonly string[];
  /** `unusable`: it is missing or has expired. */
  readonly state: 'serving' | 'unissued' | 'unusable';
  /** Why it could not be read. */
  readonly why?: Diagnostic;
}

export async function earlyCertificateSwitch(
  seen: PresentObservation,
  target: Target,
  reads: Reads,
): Promise<readonly Diagnostic[]> {
  const field = LISTS[target.declaration.action.resourceType];
  // A proxy with a certificate map ignores its list.
  if (field === undefined || !(field in seen.change.diff) || objectOf(seen.resource)['certificateMap']) return [];
  const desired = displayObject(target.desired);
  const namesIn = (fields: JsonObject) =>
    listOf(fields[field]).map((link) => fullName(String(link), textAt(desired, 'name')));
  const [before, after] = [namesIn(objectOf(seen.resource)), namesIn(desired)];
  const leaving = before.filter((name) => !after.includes(name));
  if (leaving.length === 0) return [];

  const planned = plannedCertificates(target, after);
  const existing = after.filter((name) => kindOf(name) && !planned.some((one) => one.name === name));
  const read = (names: readonly string[]) => Promise.all(names.map((name) => readCertificate(name, reads)));
  const listed = [...planned, ...(await read(existing))];
  if (listed.every(({ state, why }) => state !== 'unissued' && why === undefined)) return [];
  const dropped = await read(leaving);
  const unread = [...listed, ...dropped].find(({ why }) => why !== undefined)?.why;
  if (unread !== undefined) return [about(target.declaration, unread)];

  const [serving, unissued] = [inState(listed, 'serving'), inState(listed, 'unissued')];
  const waiting = unissued.flatMap(({ domains }) => domains).filter((domain) => !covers(serving, domain));
  const needed = inState(dropped, 'serving').filter(
    (old) => serving.length === 0 || waiting.some((domain) => covers([old], domain)),
  );
  return needed.length === 0 ? [] : [refusal(field, needed, listed, target)];
}

function refusal(field: string, needed: readonly Certificate[], listed: readonly Certificate[], target: Target) {
  const ids = (certificates: readonly Certificate[]) => shortList(certificates.map(({ name }) => lastId(name)));
  const [old, next] = [ids(needed), ids(inState(listed, 'unissued'))];
  const both = [...needed, ...listed].map(({ name }) => linkTo(name, target));
  const detail = `The certificate ${old} serves, and ${next} is not issued yet. After this update, visitors would get a TLS error.`;
  const hint = `Keep ${old} declared in a step of its own, and list both: ${field}: [${both.join(', ')}]. In infra/https-load-balancer, keep the old domain under aliases. Remove ${old} once ${next} is ACTIVE.`;
  return diagnostic('CERTIFICATE_NOT_ISSUED', detail, { hint });
}

/** Compute takes another service's certificate only with that service's host. */
function linkTo(name: string, { declaration }: Target): string {
  const isForeign = declaration.action.resourceType.startsWith('compute.') && kindOf(name) !== KINDS['sslCertificates'];
  return isForeign ? `//certificatemanager.googleapis.com/${name}` : name;
}

const inState = (all: readonly Certificate[], wanted: Certificate['state']) =>
  all.filter(({ state }) => state === wanted);

function covers(certificates: readonly Certificate[], domain: string): boolean {
  const wildcard = domain.replace(/^[^.]+/, '*');
  return certificates.some(({ domains }) => domains.includes(domain) || domains.includes(wildcard));
}

/** Compute also takes a link that begins below the project. */
function fullName(link: string, user: string): string {
  const name = relativeName(link);
  return /^(global|regions)\//.test(name) ? `${user.split('/', 2).join('/')}/${name}` : name;
}

/** Undefined for the placeholder of a link that is unknown until apply. */
function kindOf(name: string): string | undefined {
  return name.startsWith('projects/') ? KINDS[name.split('/').at(-2) ?? ''] : undefined;
}

function warmUpOf(name: string) {
  const kind = kindOf(name) ?? '';
  return (ofCompute[kind] ?? ofManager[kind])?.warmUp;
}

/** The listed certificates that this plan creates first. The link of one may be unknown. */
function plannedCertificates({ dependencies, pending }: Target, listed: readonly string[]): readonly Certificate[] {
  const hasUnknown = listed.some((name) => kindOf(name) === undefined);
  return (dependencies?.() ?? []).flatMap(({ address, desired }): Certificate[] => {
    const fields = displayObject(desired);
    const name = textAt(fields, 'name');
    const warmUp = warmUpOf(name);
    if (warmUp === undefined || !pending.has(address) || !(hasUnknown || listed.includes(name))) return [];
    return [{ name, domains: valuesIn(fields, DOMAINS), state: warmUp.startsIdle(fields) ? 'unissued' : 'serving' }];
  });
}

async function readCertificate(name: string, reads: Reads): Promise<Certificate> {
  const kind = kindOf(name);
  const resource = kind === undefined ? null : Resource.find(new ApiKind(kind, () => NO_RULES), { name });
  const lookup = resource && (await lookUp(resource, reads));
  if (lookup?.kind === 'failed') return { name, domains: [], state: 'unusable', why: lookup.why };
  if (lookup?.kind !== 'found') return { name, domains: [], state: 'unusable' };
  const { body } = lookup.live;
  const domains = valuesIn(body, DOMAINS);
  if (warmUpOf(name)?.isIdle(body)) return { name, domains, state: 'unissued' };
  return { name, domains, state: Date.parse(textAt(body, 'expireTime')) < Date.now() ? 'unusable' : 'serving' };
}
