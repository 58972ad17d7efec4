import type { Step } from '../../core/steps/step.ts';
import { sha256Hex } from '../../core/values/value.ts';
import type { EmulatorSeed, ProjectSeed } from '../../emulator/google/options.ts';
import { needsBilling } from '../../emulator/google/serviceusage/catalog.ts';
import { actionNamed } from '../../providers/google/actions.ts';
import { placesOf } from '../../providers/google/guard.ts';
import { link } from '../../providers/google/link/link.ts';

/** For an assumed folder, and for an assumed project's billing, where the playbook names none. */
const ANY_ORGANIZATION = { id: '123456789012', displayName: 'emulator.example' };
const ANY_ACCOUNT = { id: '000000-000000-000000' };
const PROJECT_ID = /^(?:[a-z][a-z0-9.:-]{4,}[a-z0-9]|\d+)$/;

/** One step's use of a project or folder. */
interface Use {
  readonly place: string;
  /** The step creates the place, enables an API in it, links its billing, or needs those. */
  readonly stage: string;
  readonly api: string | undefined;
  readonly namesParent?: boolean;
}

/**
 * The projects and folders that steps act in or read, and that no step creates: on the real cloud they exist already.
 * Such a project has billing and the APIs that its steps need, unless a step sees to that.
 */
export function assumedBy(steps: readonly Step[], roots: EmulatorSeed): EmulatorSeed {
  const uses = Map.groupBy(usesIn(steps), ({ place }) => place);
  const places = [...uses].filter(([, own]) => mustExist(own));
  const idsOf = (kind: string) => places.flatMap(([place]) => (place.startsWith(kind) ? place.slice(kind.length) : []));
  const folders = idsOf('folders/').filter((id) => /^\d+$/.test(id));
  const organization = roots.organizations?.[0] ?? (folders.length > 0 ? ANY_ORGANIZATION : undefined);
  const account = roots.billingAccounts?.[0] ?? ANY_ACCOUNT;
  const parent = `organizations/${organization?.id}`;
  const projects = idsOf('projects/')
    .filter((id) => PROJECT_ID.test(id))
    .map((id) => ({
      ...projectSeed(id, uses.get(`projects/${id}`) ?? [], account.id),
      ...(organization && { parent }),
    }));
  return {
    organizations: organization === undefined ? [] : [organization],
    billingAccounts: [account],
    folders: folders.map((id) => ({ id, displayName: `folder-${id}`, parent })),
    projects,
  };
}

/** A new project has no billing. So one that is declared with a paid API, and with no parent or billing, is not new. */
function mustExist(uses: readonly Use[]): boolean {
  const declaring = uses.find(({ stage }) => stage === 'creation');
  if (declaring === undefined) return true;
  const isPaid = uses.some(({ api = '' }) => needsBilling(api));
  return isPaid && !declaring.namesParent && uses.every(({ stage }) => stage !== 'billing');
}

/** A delete step proves nothing: its resource may be gone. */
function usesIn(steps: readonly Step[]): readonly Use[] {
  return [...link(steps, () => 'warning').declarations.values()].flatMap((declaration): readonly Use[] => {
    const { action, desired } = declaration;
    if (action.kind === 'delete') return [];
    const order = actionNamed(action.name)?.resource?.order;
    const project = order?.project?.(desired) ?? '';
    const stage = action.kind === 'read' ? 'read' : (order?.stage ?? '');
    const api = stage === 'apis' ? String(desired['service']) : order?.api;
    const named = placesOf(declaration, desired, null).map((place) => ({ place, stage: 'named', api: undefined }));
    const own = { place: `projects/${project}`, stage, api, namesParent: 'parent' in desired };
    return project === '' ? named : [...named, own];
  });
}

/** Its number follows from its id, so that a plan and its apply see the same one. */
function projectSeed(id: string, uses: readonly Use[], account: string): ProjectSeed {
  const isNumber = /^\d+$/.test(id);
  const enabled = new Set(uses.flatMap(({ stage, api }) => (stage === 'apis' ? [api] : [])));
  return {
    projectId: isNumber ? `project-${id}` : id,
    number: isNumber ? id : String(100_000_000_000n + (BigInt(`0x${sha256Hex(id)}`) % 900_000_000_000n)),
    services: [...new Set(uses.flatMap(({ api }) => (api === undefined || enabled.has(api) ? [] : api)))],
    ...(uses.every(({ stage }) => stage !== 'billing') && { billingAccountName: `billingAccounts/${account}` }),
  };
}
