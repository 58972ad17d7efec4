import type { Declaration } from '../../core/resource.ts';
import { localAddress, type Step } from '../../core/step.ts';
import { isMap, type JsonObject, listAt, textAt, type ValueObject } from '../../core/value.ts';
import type { Labels, Live } from './kind.ts';
import { kindOf } from './kinds.ts';

/** The parts of a resource's URN and ownership labels. */
export interface Owner {
  readonly folderId: string;
  readonly project: string;
  readonly stack: string;
  /** Empty if the log did not record it. */
  readonly owner: string;
  readonly logicalId: string;
}

export const SPEC_LABEL = 'infra-spec';
export const NONCE_LABEL = 'infra-operation';
export const RESOURCE_LABEL = 'infra-resource';
const MANAGER = 'managed-by';
const OWNER_LABELS = [MANAGER, 'infra-project', 'infra-stack', 'infra-owner', RESOURCE_LABEL] as const;
const OUR_LABELS: ReadonlySet<string> = new Set([...OWNER_LABELS, SPEC_LABEL, NONCE_LABEL]);

export function ownershipLabels({ project, stack, owner, logicalId }: Owner): Labels {
  return {
    [MANAGER]: 'infra',
    'infra-project': project,
    'infra-stack': stack,
    'infra-owner': owner,
    [RESOURCE_LABEL]: logicalId,
  };
}

/** False for an empty `wanted`. */
export function hasLabels(live: Labels, wanted: Labels): boolean {
  const entries = Object.entries(wanted);
  return entries.length > 0 && entries.every(([key, value]) => live[key] === value);
}

/**
 * How a resource's labels match an owner. `partly`: some are missing, none differs. `sibling`: another logical id of
 * the same stack. `foreign`: another stack or tool.
 */
export type Standing = 'ours' | 'partly' | 'unlabelled' | 'sibling' | 'foreign';

export function standingOf(live: Labels, owner: Owner): Standing {
  const wanted = ownershipLabels(owner);
  const there = OWNER_LABELS.filter((key) => live[key] !== undefined);
  if (there.length === 0) return 'unlabelled';
  const differing = there.filter((key) => live[key] !== wanted[key] && !(key === 'infra-owner' && owner.owner === ''));
  if (differing.length === 0) return there.length === OWNER_LABELS.length ? 'ours' : 'partly';
  return differing.length === 1 && differing[0] === RESOURCE_LABEL && there.length === OWNER_LABELS.length
    ? 'sibling'
    : 'foreign';
}

/** The labels that a plan compares: infra's own, without the nonce. */
export function managedLabels(live: Labels): JsonObject {
  return Object.fromEntries(Object.entries(live).filter(([key]) => OUR_LABELS.has(key) && key !== NONCE_LABEL));
}

export function urnFor(service: string, kind: string, owner: Owner): string {
  const { folderId, project, stack, logicalId } = owner;
  return `yandex:${service}:${kind}:${folderId}/${project}/${stack}/${logicalId}`;
}

const URN = /^yandex:[a-z]+:[a-z_]+:([a-z0-9]{3,50})\/([-_0-9a-z]{1,63})\/([-_0-9a-z]{1,63})\/([-_0-9a-z]{1,63})$/;

/** Null unless the URN is a Yandex one. A URN does not contain `owner`, so that comes from the desired labels. */
export function ownerOfUrn(urn: string, desired: ValueObject): Owner | null {
  const [, folderId, project, stack, logicalId] = URN.exec(urn) ?? [];
  if (folderId === undefined || project === undefined || stack === undefined || logicalId === undefined) return null;
  const labels = desired['labels'];
  return { folderId, project, stack, logicalId, owner: isMap(labels) ? textAt(labels, 'infra-owner') : '' };
}

/** Null if the ownership labels are incomplete. */
export function urnOfLive({ kind, folderId, labels }: Live): string | null {
  const [project, stack, logicalId] = [labels['infra-project'], labels['infra-stack'], labels[RESOURCE_LABEL]];
  if (labels[MANAGER] !== 'infra' || project === undefined || stack === undefined || logicalId === undefined)
    return null;
  return urnFor(kindOf(kind).service, kind, { folderId, project, stack, logicalId, owner: '' });
}

/** Null if the ownership labels are incomplete. */
export function claimOf(labels: Labels): Pick<Owner, 'project' | 'stack' | 'owner'> | null {
  const [project, stack, owner] = [labels['infra-project'], labels['infra-stack'], labels['infra-owner']];
  if (labels[MANAGER] !== 'infra' || project === undefined || stack === undefined || owner === undefined) return null;
  return { project, stack, owner };
}

export function describeOwner(labels: Labels): string {
  return OWNER_LABELS.flatMap((key) => (labels[key] === undefined ? [] : [`${key}: ${labels[key]}`])).join(', ');
}

/** The owner that linking put into a declaration. */
export function ownerOf({ options }: Declaration): Owner {
  return {
    folderId: textAt(options, 'folder_id'),
    project: textAt(options, 'project'),
    stack: textAt(options, 'stack'),
    owner: textAt(options, 'owner'),
    logicalId: textAt(options, 'logical_id'),
  };
}

export function ownerOptions({ folderId, project, stack, owner, logicalId }: Owner): JsonObject {
  return { folder_id: folderId, project, stack, owner, logical_id: logicalId };
}

const WRITTEN = /^[a-z][-_a-z0-9]{0,62}$/;
const MAX = 63;

export type LogicalId =
  | { readonly kind: 'ok'; readonly id: string; readonly isWritten: boolean }
  | { readonly kind: 'invalid'; readonly detail: string; readonly hint: string };

/** The step's `logical_id`, else a slug of its address. */
export function logicalIdOf(step: Step): LogicalId {
  const { logicalId, address } = step;
  if (logicalId !== null) {
    if (isLogicalId(logicalId)) return { kind: 'ok', id: logicalId, isWritten: true };
    const detail = `logical_id ${JSON.stringify(logicalId.slice(0, 80))} must have 1 to 63 lower-case letters, digits, "-" and "_", and start with a letter.`;
    return { kind: 'invalid', detail, hint: 'logical_id: my-network' };
  }
  const slug = slugOf(localAddress(step));
  const hint = 'Set logical_id beside input.';
  if (slug === '')
    return { kind: 'invalid', detail: `No logical id can be made of the address ${JSON.stringify(address)}.`, hint };
  if (slug.length > MAX)
    return {
      kind: 'invalid',
      detail: `The logical id made of the address ${JSON.stringify(address)} has ${slug.length} characters; a label holds ${MAX}.`,
      hint,
    };
  return { kind: 'ok', id: slug, isWritten: false };
}

export function isLogicalId(text: string): boolean {
  return WRITTEN.test(text);
}

function slugOf(address: string): string {
  return address
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '');
}

/** The logical ids that a loop's element had while a bracket was its position, with `#` for the number: `disk-#`. */
export function positionalIds({ name, address }: Step): readonly string[] {
  if (!address.endsWith(']')) return [];
  const keys = address
    .slice(address.indexOf('[') + 1, -1)
    .split('][')
    .map(slugOf);
  return keys.map((_, at) => [slugOf(name), ...keys.map((key, index) => (index === at ? '#' : key))].join('-'));
}

/** Whether the step made this resource under a position of its loop, which no step has any more. */
function isFromPosition(live: Live, declaration: Declaration): boolean {
  const { options, desired } = declaration;
  const label = live.labels[RESOURCE_LABEL] ?? '';
  return (
    live.name === desired['name'] &&
    standingOf(live.labels, ownerOf(declaration)) === 'sibling' &&
    listAt(options, 'positional_ids').some((form) =>
      new RegExp(`^${String(form).replace('#', '\\d+')}$`).test(label),
    ) &&
    !listAt(options, 'declared_ids').includes(label)
  );
}

/** False where the labels give the resource to another step or another owner. */
export function mayManage(live: Live, declaration: Declaration): boolean {
  const standing = standingOf(live.labels, ownerOf(declaration));
  return standing === 'sibling' ? isFromPosition(live, declaration) : standing !== 'foreign';
}
