// The entries of a live policy, as authoritative steps and `--grants` judge them.

import { isDeletedMember } from '../../../core/changes/deleted-members.ts';
import type { Identified, Placed } from '../../../core/steps/action-spec.ts';
import type { LiveGrant, PolicyQuery, PolicySurvey } from '../../../core/steps/authoritative-grants.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { objectsAt } from '../../../core/value-paths.ts';
import { type JsonObject, listOf, mapAt, objectOf, onceWeakly, textAt } from '../../../core/values/value.ts';
import { about } from '../../kit/linking.ts';
import { discovery } from '../../kit/reader-support.ts';
import type { Target } from '../../read-records.ts';
import { isSameProject, KEPT, whyKept } from '../iam/google-managed-grants.ts';
import { EVERYBODY } from '../iam/grants-in-fields.ts';
import { administersAccess, type Grant, grantKey, hasGrant, listedGrantsOf, type PlacedGrant } from '../iam/policy.ts';
import { grantsInField, policyResource, readPolicy } from '../iam/requests.ts';
import { isNamedLikeAgent } from '../iam/service-agents.ts';
import { idOf } from '../names.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { isInsidePending, knownPlace } from '../read-kit/observations.ts';
import { bindingUrn, declarableCondition, grantOf, grantsIn } from '../services/cloudresourcemanager/binding.ts';
import { auditNamesOf } from './audit-name-index.ts';

/** The policy that an authoritative step covers. */
export async function surveyPolicy(target: Target, query: PolicyQuery, reads: Reads): Promise<PolicySurvey> {
  const resource = knownPlace(target, 'resource');
  const isContainer =
    resource === null ? target.declaration.action.name.includes('.folders.') : !resource.startsWith('//');
  const absent = { kind: 'absent', grantsCreator: isContainer || grantsInField(resource ?? '') !== undefined } as const;
  if (resource === null || isInsidePending(target)) return absent;
  const answer = await readPolicy(resource, reads);
  if (answer.kind === 'failed')
    return answer.status === 404 && !isContainer
      ? absent
      : { kind: 'unreadable', why: about(target.declaration, answer.why) };
  if (resource.startsWith('projects/') && (await reads.isBeingDeleted(idOf(resource)))) return absent;
  const read = await discovery(() => liveGrantsIn(resource, answer.value, query, reads));
  if (read.kind === 'failed') return { kind: 'unreadable', why: read.why };
  const settings = undeclaredAudits(resource, answer.value, query);
  const checkRole = async (role: string) => {
    const granted = listedGrantsOf(answer.value).map((grant) => grant.role);
    return (await import('../iam/roles.ts')).unknownRole(role, granted, reads);
  };
  const has = (grant: JsonObject) => hasGrant(answer.value, grantOf(grant));
  return { kind: 'read', grants: read.found, settings, has, checkRole };
}

/** An exemption hides what its member does, so the report names it. */
function undeclaredAudits(resource: string, policy: JsonObject, { resources }: PolicyQuery) {
  return objectsAt(policy, 'auditConfigs').flatMap((config) => {
    const service = textAt(config, 'service');
    if (resources.some(({ urn }) => urn.endsWith(`:${resource}/auditConfigs/${service}`))) return [];
    const text = `${service} on ${resource}`;
    const exempted = new Set(
      listOf(config['auditLogConfigs']).flatMap((log) => listOf(objectOf(log)['exemptedMembers'])),
    );
    return exempted.size === 0
      ? { kept: KEPT.audits, text }
      : { kept: KEPT.exemptions, text: `${text} exempts ${[...exempted].join(', ')}` };
  });
}

/** Throws ReadFailed if the policy is malformed. Judging a grant may take a read, so it skips those not asked for. */
export async function liveGrantsIn(
  resource: string,
  policy: JsonObject,
  query: PolicyQuery,
  reads: Reads,
  isAskedFor: (grant: Grant) => boolean = () => true,
): Promise<readonly LiveGrant[]> {
  const grants = grantsIn(resource, { kind: 'ok', value: policy });
  const names = await otherNames(resource, query, reads);
  const holders = [resource, ...names].flatMap((name) => indexOf(query).holders.get(name) ?? []);
  const entries = (indexOf(query).entries.get(resource) ?? []).map(({ lastDesired }) => objectOf(lastDesired));
  const ofEntries = grantsInField(resource)?.authorizedBy(entries) ?? [];
  const declared = new Set([...holders.flatMap((holder) => declaredBy(holder, resource)), ...ofEntries].map(grantKey));
  const projects = holders.map(({ lastDesired }) => textAt(mapAt(objectOf(lastDesired), '@options'), 'project'));
  const project = lastId(projects.find((one) => /^[\w./:-]+$/.test(one)) ?? '');
  const entry = ({ role, member, condition }: Grant, kept: string | null): LiveGrant => {
    const desired = { resource, role, member, ...(condition && { condition: declarableCondition(condition) }) };
    const urn = bindingUrn(desired) ?? '';
    const ofNames = names.map((name) => bindingUrn({ ...desired, resource: name }) ?? '');
    const ofMember = [urn, ...ofNames].flatMap(query.urnsOf).filter((other) => other !== urn);
    return {
      urn,
      aliases: [...ofNames, ...ofMember],
      desired,
      isPublic: EVERYBODY.includes(member),
      administers: administersAccess(role) && !isDeletedMember(member),
      kept,
      isFinding: kept === KEPT.authorized,
      isLikeAgent: kept === null && isNamedLikeAgent(member),
    };
  };
  const isUndeclared = (grant: Grant) => isAskedFor(grant) && !declared.has(grantKey(grant));
  const judged = grants
    .filter(isUndeclared)
    .map(async (grant) => entry(grant, await whyKept(grant, { reads, now: query.now, project })));
  const authorized = grantsInField(resource)?.authorizedIn(policy).filter(isUndeclared) ?? [];
  return [...(await Promise.all(judged)), ...authorized.map((one) => entry(one, KEPT.authorized))];
}

/** A live grant as the fact of its step would have it. */
export function grantAsFact({ resource, role, member, condition }: PlacedGrant): Identified {
  const lastDesired = { resource, role, member, ...(condition && { condition: declarableCondition(condition) }) };
  return { urn: bindingUrn(lastDesired) ?? '', resourceType: 'binding', resourceId: null, lastDesired };
}

/** The grants that a resource's declared fields maintain. A field that only the create sends maintains none. */
function declaredBy({ resourceType, lastDesired }: Placed, resource: string): readonly Grant[] {
  const fields = objectOf(lastDesired);
  const inField = grantsInField(resource);
  if (inField === undefined) return auditNamesOf(serviceOf(resourceType)).grantsOfFields?.(fields) ?? [];
  const isKeptUp = !listOf(fields['@create_only']).includes(inField.field);
  const policy = inField.policyIn(fields, resource);
  return [...(isKeptUp ? listedGrantsOf(policy) : []), ...inField.authorizedIn(policy)];
}

const serviceOf = (resourceType: string) => resourceType.replace(/\..*/, '');

const PROJECT = /(?<=(?:^|\/)projects\/)[^/]+/;
const projectIn = (name: string) => PROJECT.exec(name)?.[0] ?? '';
/** A key that is equal for names which differ only in their project, if both give its number or both its id. */
const shapeOf = (name: string, isNumber = /^\d+$/.test(projectIn(name))) => name.replace(PROJECT, isNumber ? '#' : '*');

/** The names that have the project's number for its id, or the reverse. One that can't be ruled out counts. */
async function otherNames(resource: string, query: PolicyQuery, reads: Reads): Promise<readonly string[]> {
  const project = projectIn(resource);
  const alike = project === '' ? [] : (indexOf(query).names.get(shapeOf(resource, !/^\d+$/.test(project))) ?? []);
  const verdicts = await Promise.all(alike.map((name) => isSameProject(project, projectIn(name), reads)));
  return alike.filter((_, index) => verdicts[index] !== false);
}

interface QueryIndex {
  /** The resources by the name of their policy. */
  readonly holders: ReadonlyMap<string, readonly Placed[]>;
  /** The entries that have steps of their own, by the name of their policy. */
  readonly entries: ReadonlyMap<string, readonly Placed[]>;
  /** The policies' names by `shapeOf`. */
  readonly names: ReadonlyMap<string, readonly string[]>;
}

const indexOf = onceWeakly((query: PolicyQuery): QueryIndex => {
  const holders = Map.groupBy(query.resources, ({ resourceType, lastDesired }) =>
    policyResource(`//${serviceOf(resourceType)}.googleapis.com/${textAt(objectOf(lastDesired), 'name')}`),
  );
  const entries = Map.groupBy(query.resources, ({ lastDesired }) => textAt(objectOf(lastDesired), 'resource'));
  return { holders, entries, names: Map.groupBy([...new Set(query.granted)], (name) => shapeOf(name)) };
});
