// The access that each step needs from its create to its prune. Unlike a preflight, this knows only the playbooks.
import type { AccessStep } from '../../../core/documents/pipeline-access.ts';
import { valuesAt } from '../../../core/value-paths.ts';
import type { PlannedWrite } from '../../preflight.ts';
import { actionNamed, kindOf } from '../actions.ts';
import { EVERY_WRITE } from '../definition/preflight-rules.ts';
import { POLLED_WITH, permissionsToActAs } from '../services/pipeline-roles.ts';
import { apiOf, projectOf } from './apis.ts';
import { needsOf, otherMethodsOf } from './needed-permissions.ts';
import { collectionsIn, permissionFor } from './permission-names.ts';
import { genericResource, holdersOf, isContainer, type Need, ScopeFinder } from './places.ts';
import { mainRead, readsOf } from './read-permissions.ts';
import { preflightRulesOf } from './service-rules.ts';

export interface WriteNeed extends Pick<Need, 'doubt'> {
  /** Undefined if infra does not know it. */
  readonly permission: string | undefined;
  readonly place: string | null;
  /** The resource in that place on which a grant is enough. */
  readonly holder?: string | undefined;
  /** The step only uses a resource there. */
  readonly isUse?: boolean;
}

export interface StepNeeds extends AccessStep {
  /** The project, folder, organisation or billing account of its resource. Null if the playbooks don't tell. */
  readonly place: string | null;
  readonly api: string;
  readonly mainRead: string | undefined;
  readonly reads: readonly string[];
  readonly writes: readonly WriteNeed[];
  /** The resource around its own that takes grants, such as an object's bucket. */
  readonly holder?: string | undefined;
  /** Set if it declares a project with a parent. */
  readonly creation?: {
    readonly permission: string;
    readonly parent: string | null;
    /** Another step declares the true parent, which has no id yet. `parent` is the nearest ancestor with one. */
    readonly isInNewFolder: boolean;
  };
}

/** False for another cloud's step, and for a kind that can only be read. */
export function hasKnownNeeds({ declaration }: AccessStep): boolean {
  return actionNamed(declaration.action.name)?.resource != null;
}

/** `all` has the steps that may declare the holders of these steps' resources, such as the bucket of a grant. */
export function lifetimeNeeds(steps: readonly AccessStep[], all: readonly AccessStep[]): readonly StepNeeds[] {
  const declared = [...all, ...steps].filter(({ declaration }) => declaration.action.kind === 'ensure').map(asCreate);
  // A step may take a link from one that only reads.
  const described = steps
    .filter(({ declaration }) => declaration.action.kind === 'read')
    .map((step): PlannedWrite => ({ ...asCreate(step), change: 'update' }));
  // Without the projects' own steps, each search ends at a project.
  const places = new ScopeFinder([...declared, ...described].filter((write) => !isContainer(write)));
  const ancestors = new ScopeFinder(declared.filter(isContainer));
  const named = new ScopeFinder([]);
  return steps.map((step) => {
    const write = asCreate(step);
    const polls = step.mayWrite ? (POLLED_WITH[step.declaration.action.service] ?? []) : [];
    const common = {
      ...step,
      api: apiOf(write),
      mainRead: mainRead(write),
      reads: [...readsOf(write), ...polls],
    };
    if (isContainer(write)) return { ...common, ...containerNeeds(step, ancestors) };
    const needs = step.mayWrite ? writeNeeds(write, places) : [];
    const { container } = places.around(write);
    const [holder] = holdersOf(named.around(write), write);
    const writes = needs.map(({ permission, place, used, doubt }) => {
      const isUse = used !== undefined;
      // The place of a resource that a step declares has only its project.
      const declaredHolder = !isUse && place.container === container ? holder : undefined;
      return {
        permission,
        isUse,
        doubt,
        place: plainPlace(place.container),
        holder: holdersOf(place, write)[0] ?? declaredHolder,
      };
    });
    return { ...common, place: plainPlace(container), holder, writes };
  });
}

function asCreate({ declaration }: AccessStep): PlannedWrite {
  return {
    declaration,
    desired: declaration.desired,
    change: 'create',
    observation: null,
    isReplacement: false,
    waitsFor: () => false,
  };
}

/** A project's number is refused too: it could be that of the pipeline's own project. */
function plainPlace(name: string | null): string | null {
  return /^(projects\/[a-z][a-z\d.:-]+|(folders|organizations)\/\d+|billingAccounts\/[\w-]+)$/.test(name ?? '')
    ? name
    : null;
}

/** No delete or move is among them, except the delete that a step asks for. */
function containerNeeds(step: AccessStep, places: ScopeFinder): Pick<StepNeeds, 'place' | 'writes' | 'creation'> {
  const write = asCreate(step);
  const { desired, action } = step.declaration;
  const { permissions, order } = kindOf(step.declaration);
  const [create = ''] = permissions.create;
  const { container, created } = places.ofField(write, 'parent');
  const parent = plainPlace(container);
  const place = order.stage === 'creation' ? plainPlace(`projects/${projectOf(write)}`) : parent;
  if (!step.mayWrite) return { place, writes: [] };
  if (action.kind === 'delete') return { place, writes: [{ permission: permissions.delete[0], place }] };
  if (order.stage !== 'creation') return { place, writes: [{ permission: create, place }] };
  const writes = 'labels' in desired || 'display_name' in desired ? [{ permission: permissions.update[0], place }] : [];
  const creation = { permission: create, parent, isInNewFolder: created.length > 0 };
  return { place, writes, ...(desired['parent'] != null && { creation }) };
}

function writeNeeds(create: PlannedWrite, places: ScopeFinder): readonly Need[] {
  if (create.declaration.action.kind === 'delete') return needsOf({ ...create, change: 'delete' }, places);
  // Many kinds have no update or no delete.
  const usual = EVERY_WRITE.flatMap((change) =>
    needsOf({ ...create, change }, places).filter(({ permission }) => permission !== undefined || change === 'create'),
  );
  const place = places.around(create);
  return [...usual, ...furtherWrites(create).map((permission) => ({ permission, place }))];
}

/** The permissions of the declared fields that have methods of their own, and that of acting as an account. */
function furtherWrites(write: PlannedWrite): readonly string[] {
  const resource = genericResource(write);
  if (resource === null) return [];
  const { service, pattern, own = {} } = resource.collection;
  const setters = Object.entries(own)
    .filter(([, { sets = '' }]) => sets in resource.fields)
    .flatMap(([method]) => permissionFor(service, collectionsIn(pattern), method.slice(1)) ?? []);
  const isDeclared = (field: string) => valuesAt(write.desired, field.split('.')).some(({ value }) => value !== null);
  const others = otherMethodsOf(write).filter(({ field }) => isDeclared(field));
  const methods = [...setters, ...others.map(({ permission }) => permission)];
  if (preflightRulesOf(service).runsAsAccount !== true) return methods;
  return [...methods, ...permissionsToActAs(write.declaration.action.resourceType, resource.fields)];
}
