// Decides which roles a pipeline is granted on which folders. docs/guides/yandex-pipeline.md explains them to users.

import {
  type AccessEntry,
  type AccessStep,
  type BootstrapValues,
  type DeriveAccess,
  grantsIn,
  type PipelineEnvironment,
  type PipelineGrant,
  PLANNER,
  WATCHER,
  warningWithSteps,
} from '../../../core/documents/pipeline-access.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { textAt } from '../../../core/values/value.ts';
import { ACTIONS, ALL_KINDS } from '../actions.ts';
import { writtenDependencies } from '../define-kind.ts';
import { isId } from '../inputs/formats.ts';
import { declaredItems } from '../inputs/machine-settings.ts';
import { folderOfField } from '../read/related-folders.ts';

const [AUDITOR, EDITOR, ADMIN, PAYLOAD_VIEWER] = ['auditor', 'editor', 'admin', 'lockbox.payloadViewer'];
const STORAGE_ADMIN = 'storage.admin';
const METADATA_VIEWER = 'compute.viewer';

/** The nightly jobs also read the kinds that no step declares, and the machines' metadata. */
const WATCHER_ROLES = [AUDITOR, METADATA_VIEWER, ...ALL_KINDS.map(({ roles }) => roles.read).sort()];

const MARKS: Readonly<Record<string, string>> = {
  [ADMIN]: 'can grant roles',
  [STORAGE_ADMIN]: 'can grant access to buckets',
  [PAYLOAD_VIEWER]: "can read secrets' values",
  'managed-postgresql.viewer': "can read clusters' logs",
};

/** The roles that a step takes on one folder. */
interface Need {
  readonly step: AccessStep;
  readonly place: string;
  readonly reads: readonly string[];
  /** Only the applier gets these. */
  readonly writes: readonly string[];
}

interface Warning {
  readonly step: AccessStep;
  readonly text: string;
}

export const deriveAccess: DeriveAccess = (given, bootstrap) => {
  const warnings: Warning[] = [];
  const environments = given.map((environment) => {
    const needs = environment.steps.flatMap((step) => {
      const own = needsOf(step, environment);
      const text = whyUnderived(step, own, bootstrap);
      if (text !== null) warnings.push({ step, text });
      return text === null ? own : [];
    });
    return { ...environment, needs };
  });
  const all = environments.flatMap(({ needs }) => needs);
  const entries: AccessEntry[] = [];
  const proposals: PipelineGrant[] = [];
  const writers: Writer[] = [];
  for (const { name, applier, needs } of environments) {
    const { written, within, beyond } = grantsByReach(needs, all, applier);
    writers.push(...written.map((place) => ({ name, applier, place })));
    for (const { place, identity, role } of within)
      entries.push({ keys: [name, 'grants', place, identity], value: role, mark: MARKS[role] });
    for (const grant of beyond.filter((one) => !includesGrant(bootstrap.additions, one))) {
      if (!includesGrant(proposals, grant)) proposals.push(grant);
      warnings.push(...onlyPrinted(grant, needs));
    }
  }
  return {
    entries,
    proposals: proposals
      .filter((one) => !includesGrant(grantsIn(entries), one))
      .map((one) => ({ ...one, mark: MARKS[one.role] })),
    warnings: [...sharedFolders(writers), ...withSteps([...warnings, ...sharedNames(given)])],
  };
};

/** An environment may write only in the folders that its steps write in, and read in all its folders. */
function grantsByReach(own: readonly Need[], all: readonly Need[], applier: string) {
  const writing = own.filter(({ step }) => step.mayWrite);
  const [folders, written] = [foldersOf(own, all), foldersOf(writing, all)];
  const isWrite = ({ place, role }: PipelineGrant) =>
    own.some((need) => need.place === place && need.writes.includes(role));
  const isWithin = (grant: PipelineGrant) =>
    written.includes(grant.place) || (folders.includes(grant.place) && !isWrite(grant));
  const grants = [...Map.groupBy(own, ({ place }) => place)].flatMap(([place, there]) =>
    grantsOn(place, there, applier),
  );
  return { written, within: grants.filter(isWithin), beyond: grants.filter((grant) => !isWithin(grant)) };
}

function onlyPrinted({ place }: PipelineGrant, needs: readonly Need[]): readonly Warning[] {
  const text = `A grant on ${place} is only printed below, because it reaches beyond the environment's folders.`;
  return needs.filter((need) => need.place === place).map(({ step }) => ({ step, text }));
}

const kindOfStep = ({ action }: Declaration) => ACTIONS.get(action.name)?.definition;
const folderOfStep = ({ options }: Declaration) => textAt(options, 'folder_id');
const isManaged = ({ step }: Need) => step.declaration.action.kind !== 'read';

function needsOf(step: AccessStep, { steps }: PipelineEnvironment): readonly Need[] {
  const { declaration, mayWrite } = step;
  const roles = kindOfStep(declaration)?.roles;
  const reads = [AUDITOR, roles?.read ?? AUDITOR];
  if (declaredItems(declaration.desired).length > 0) reads.push(METADATA_VIEWER);
  const writes = mayWrite ? [EDITOR, roles?.write?.(declaration) ?? EDITOR] : [];
  const payloads = mayWrite ? payloadFolders(declaration, steps) : [];
  return [
    { step, place: folderOfStep(declaration), reads: [AUDITOR], writes: [] },
    ...resourceFolders(declaration).map((place) => ({ step, place, reads, writes })),
    ...payloads.map((place) => ({ step, place, reads: [], writes: [PAYLOAD_VIEWER] })),
  ];
}

/** A child lies where its parent does. A parent with a bare id counts as in the step's folder. */
function resourceFolders(declaration: Declaration): readonly string[] {
  const [definition, { desired }] = [kindOfStep(declaration), declaration];
  const folders = (definition ? writtenDependencies(definition) : [])
    .filter(({ field }) => field in desired)
    .map(({ kind, field }) => (kind.scope === 'cloud' ? textAt(desired, field) : folderOfField(declaration, field)));
  return folders.length > 0 ? folders : [folderOfStep(declaration)];
}

/** The folders of the secrets whose values the step sends. */
function payloadFolders({ secrets }: Declaration, steps: readonly AccessStep[]): readonly string[] {
  const refs = [...(secrets?.values() ?? [])].flatMap((secret) => secret.refs).filter(({ isPayload }) => isPayload);
  return steps
    .filter(({ declaration }) => refs.some(({ address }) => address === declaration.address))
    .map(({ declaration }) => folderOfField(declaration, 'lockbox_id'));
}

/** Null if the step's roles may be derived or proposed. */
function whyUnderived({ declaration }: AccessStep, needs: readonly Need[], bootstrap: BootstrapValues): string | null {
  const definition = kindOfStep(declaration);
  if (definition === undefined) return 'No role is derived: the pipeline signs in only to Yandex Cloud.';
  if (needs.some(({ place }) => place === bootstrap.project))
    return `On the pipeline's own folder ${bootstrap.project}, no role is derived, since it could reach the log and the identities. Move these steps to another folder: set each environment's own in envs/, and run infra init --access.`;
  const readsOneFolder = ACTIONS.get(declaration.action.name)?.verb === 'get' && 'id' in declaration.desired;
  if (
    (definition?.scope === 'cloud' && !readsOneFolder) ||
    (definition?.child?.cloudField ?? '') in declaration.desired
  )
    return `No role on the whole cloud is derived, since it would reach the pipeline's own folder. Move these steps to ${bootstrap.file}, which an administrator applies.`;
  return needs.every(({ place }) => isId(place))
    ? null
    : "No role is derived: the playbooks don't give the id of the folder.";
}

/**
 * An environment's folders are those in which it declares a whole resource. If it has only grants and parts, such as a
 * zone's records, they are its steps' folders that no other environment has.
 */
function foldersOf(own: readonly Need[], all: readonly Need[]): readonly string[] {
  const stepFolders = (needs: readonly Need[]) => [
    ...new Set(needs.filter(isManaged).map(({ step }) => folderOfStep(step.declaration))),
  ];
  const isWhole = ({ step }: Need) => kindOfStep(step.declaration)?.child === undefined;
  const [folders, taken] = [stepFolders(own.filter(isWhole)), stepFolders(all.filter(isWhole))];
  return folders.length > 0 ? folders : stepFolders(own).filter((place) => !taken.includes(place));
}

function grantsOn(place: string, needs: readonly Need[], applier: string): readonly PipelineGrant[] {
  const [reads, needed] = [needs.flatMap((need) => need.reads), needs.flatMap((need) => need.writes)];
  const writes = needed.includes(ADMIN) ? needed.filter((role) => role !== STORAGE_ADMIN) : needed;
  const roles = {
    [applier]: writes.includes(EDITOR) ? writes : [...reads, ...writes],
    [PLANNER]: reads,
    [WATCHER]: needs.some((need) => isManaged(need) && folderOfStep(need.step.declaration) === place)
      ? WATCHER_ROLES
      : reads,
  };
  return Object.entries(roles).flatMap(([identity, own]) =>
    [...new Set(own)].map((role) => ({ place, identity, role })),
  );
}

function includesGrant(all: readonly PipelineGrant[], { place, identity, role }: PipelineGrant): boolean {
  return all.some((one) => one.place === place && one.identity === identity && one.role === role);
}

type Writer = Pick<PipelineEnvironment, 'name' | 'applier'> & { readonly place: string };

function sharedFolders(writers: readonly Writer[]): readonly string[] {
  return [...Map.groupBy(writers, ({ place }) => place)]
    .filter(([, own]) => new Set(own.map(({ applier }) => applier)).size > 1)
    .map(
      ([place, own]) =>
        `${own.map(({ name }) => name).join(' and ')} share the folder ${place}, so the roles for one reach the other's resources. Give each environment its own.`,
    );
}

/** A job plans one environment and can't read another's folder, so only its apply would find that a name is taken. */
function sharedNames(environments: readonly PipelineEnvironment[]): readonly Warning[] {
  const named = environments
    .flatMap(({ steps }) => steps)
    .flatMap((step) => {
      const { declaration, mayWrite } = step;
      const [definition, name] = [kindOfStep(declaration), textAt(declaration.desired, 'name')];
      if (!(definition?.naming.uniqueIn && name && mayWrite) || declaration.action.kind === 'delete') return [];
      const text = `The ${definition.noun} "${name}" is declared in several folders, but its name must be unique in ${definition.naming.uniqueIn}. Put {{ infra.stack }} into the name.`;
      return { step, text };
    });
  return [...Map.groupBy(named, ({ text }) => text).values()]
    .filter((same) => new Set(same.map(({ step }) => folderOfStep(step.declaration))).size > 1)
    .flat();
}

function withSteps(warnings: readonly Warning[]): readonly string[] {
  return [...Map.groupBy(warnings, ({ text }) => text)].map(([text, own]) =>
    warningWithSteps(
      text,
      own.map(({ step }) => step.declaration.address),
    ),
  );
}
