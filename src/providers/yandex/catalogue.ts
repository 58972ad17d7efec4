import type {
  ChangeContext,
  Declaration,
  InputProblem,
  PlannedRequest,
  PresentObservation,
  ProviderCatalogue,
} from '../../core/resource.ts';
import type { GuardSpec } from '../../core/step.ts';
import {
  displayObject,
  isJsonObject,
  isKnown,
  isMap,
  type Json,
  listAt,
  mapAt,
  omit,
  textAt,
  type ValueObject,
} from '../../core/value.ts';
import { type InputReading, readInput } from '../kit/inputs.ts';
import { checkValues, type KindDefinition, type Labels, type Words } from './kind.ts';
import { sendsUserData } from './kinds/instance.ts';
import { ACTIONS, actionNamed, findKind, KINDS, peerIds } from './kinds.ts';
import { link } from './link/link.ts';
import { NONCE_LABEL, ownerOf, ownerOfUrn, ownerOptions, ownershipLabels, SPEC_LABEL } from './ownership.ts';
import { LIST_RESULT, RESULT, specOf, withSpec } from './spec.ts';
import { createWords, deleteWords, getWords, listWords, lookupCommands, suffix, updateWords } from './yc/commands.ts';
import { listLimit, readSettings } from './yc/settings.ts';

/** A plan shows and digests these in place of values that only an apply has. */
const PLACEHOLDERS = {
  nonce: '<nonce>',
  profile: '<profile>',
  userData: '<private copy of the user data>',
  spec: '<digest of the spec>',
};

/** The offline half of the Yandex provider. Start-up depends on what this file imports. */
export const yandexCatalogue: ProviderCatalogue = {
  provider: 'yandex',
  backend: 'yc',
  marks: ['labels'],
  findAction: (action) => ACTIONS.get(action)?.spec ?? null,
  actionNames: () => [...ACTIONS.keys()],
  resultOf: ({ name }) => (['list', 'discover'].includes(actionNamed(name).verb) ? LIST_RESULT : RESULT),
  expandInput: () => null,
  link: (steps, _strictness, stackOf) => link(steps, stackOf),
  urnOf: (declaration) => declaration.urn,
  declarationOf,
  settingsOf: ({ options }) => ({ folder_id: textAt(options, 'folder_id') }),
  lookupOf: (declaration, interrupted) => {
    const definition = findKind(declaration.action.resourceType);
    return definition === null ? null : lookupCommands(definition, ownerOf(declaration), interrupted);
  },
  removalOf: (resourceType, urn, desired) => {
    const definition = findKind(resourceType);
    return definition === null ? null : removalOf(definition, urn, desired);
  },
  containersOf,
  soleName: ({ resourceType, urn, lastDesired }) => {
    const owner = isJsonObject(lastDesired) ? ownerOfUrn(urn, lastDesired) : null;
    const name = isJsonObject(lastDesired) ? textAt(lastDesired, 'name') : '';
    return owner === null || name === '' ? null : [owner.folderId, resourceType, name].join('/');
  },
  traitsOf: (resourceType) => ({
    protectedByDefault: false,
    takesContents: false,
    isContainer: findKind(resourceType)?.isContainer ?? false,
    endsWithContainer: false,
  }),
  settle,
  complete,
  defer,
  checkGuard: checkGuardOffline,
  requests: requestsOf,
  readRequests: (declaration, desired, step) => {
    const settings = readSettings(step.settings);
    const limit = settings.kind === 'ok' ? listLimit(settings.settings) : 0;
    return readRequests(declaration, displayObject(desired), limit);
  },
  fromForeign: (_resourceType, urn, desired) => ({ urn, desired }),
};

/** Rebuilds a declaration from a fact. The URN and the recorded labels name the owner. */
function declarationOf(resourceType: string, urn: string, desired: Json): Declaration | null {
  const definition = findKind(resourceType);
  if (definition === null || !isJsonObject(desired)) return null;
  const owner = ownerOfUrn(urn, desired);
  if (owner === null) return null;
  return {
    address: urn,
    action: actionNamed(`yandex.${definition.service}.${definition.kind}.ensure`).spec,
    urn,
    desired,
    options: ownerOptions(owner),
    fields: definition.fieldRules,
    dependsOn: [],
    needs: [],
    batchKey: null,
  };
}

function removalOf({ service, kind }: KindDefinition, urn: string, desired: Json) {
  const action = `yandex.${service}.${kind}.delete`;
  const owner = ownerOfUrn(urn, isJsonObject(desired) ? desired : {});
  if (owner === null) return { action, input: {} };
  const tool = {
    settings: { folder_id: owner.folderId },
    identity: { project: owner.project, owner: owner.owner },
    logical_id: owner.logicalId,
  };
  return { action, input: {}, tool };
}

/** Reads the inputs that were unknown when the step was linked. */
function readLate(declaration: Declaration, desired: ValueObject): InputReading {
  const late = actionNamed(declaration.action.name).input.filter(
    ({ key }) => !isKnown(declaration.desired[key] ?? null),
  );
  return readInput(late, Object.fromEntries(late.map(({ key }) => [key, desired[key] ?? null])));
}

function settle(declaration: Declaration, desired: ValueObject): readonly InputProblem[] {
  const { definition, verb } = actionNamed(declaration.action.name);
  const { problems } = readLate(declaration, desired);
  if (problems.length > 0 || definition === null || verb !== 'ensure') return problems;
  return checkValues(definition, { ...complete(declaration, desired), ...declaration.options });
}

/** Gives late inputs the form of written ones, so that the fact of an apply equals the next plan's desired state. */
function complete(declaration: Declaration, desired: ValueObject): ValueObject {
  const unset = Object.keys(desired).filter((key) => desired[key] === null);
  return withSpec(declaration, { ...omit(desired, unset), ...readLate(declaration, desired).values });
}

function defer({ action }: Declaration, desired: ValueObject, input: ValueObject): ValueObject {
  const { input: fields, definition } = actionNamed(action.name);
  const { values } = readInput(fields, input);
  // The input names peers by step, but the digest must keep their ids.
  const peers = definition?.peers;
  const hasPeers = (key: string) =>
    key === peers?.list && listAt(values, key).some((item) => isMap(item) && peers.input in item);
  const late = Object.entries(values).filter(([key, value]) => key in desired && !isKnown(value) && !hasPeers(key));
  if (late.length === 0) return desired;
  return { ...desired, ...Object.fromEntries(late), labels: omit(mapAt(desired, 'labels'), [SPEC_LABEL]) };
}

function containersOf(resourceType: string, _urn: string, desired: Json): readonly string[] {
  const definition = findKind(resourceType);
  if (definition === null || !isJsonObject(desired)) return [];
  const ids = definition.dependencies.map(({ field }) => textAt(desired, field));
  return [...ids, ...peerIds(definition, desired)].filter((found) => found !== '');
}

/** The session checks the folder's cloud, which needs a read. */
function checkGuardOffline(guard: GuardSpec, declaration: Declaration): readonly InputProblem[] {
  const folderId = textAt(declaration.options, 'folder_id');
  if (guard.requireFolder === null || guard.requireFolder === folderId) return [];
  return [
    {
      path: [],
      code: 'GUARD',
      detail: `The step uses the folder ${folderId}, but the guard pins ${guard.requireFolder}.`,
      hint: 'Correct settings.folder_id, or use the guard of that folder.',
    },
  ];
}

/** The profile is left out, so that a digest is the same for every caller. */
function plannedRequest(words: Words, { options }: Declaration, logical = words): PlannedRequest {
  const folderId = textAt(options, 'folder_id');
  const argv = ['yc', ...words, ...suffix(PLACEHOLDERS.profile, folderId)];
  return { logical: [...logical, '--folder-id', folderId], call: { argv } };
}

function requestsOf(context: ChangeContext): readonly PlannedRequest[] {
  const { declaration, desired, change, observation } = context;
  const definition = findKind(declaration.action.resourceType);
  if (definition === null) return [];
  const id = observation?.id ?? '<resolved id>';
  if (change === 'delete') return [plannedRequest(deleteWords(definition, id), declaration)];
  const spec = { [SPEC_LABEL]: specOf(desired) || PLACEHOLDERS.spec };
  if (change === 'create') return [plannedRequest(createOf(definition, declaration, desired, spec), declaration)];
  return observation === null ? [] : updatesOf(definition, declaration, desired, spec, observation);
}

function createOf(definition: KindDefinition, declaration: Declaration, desired: ValueObject, spec: Labels): Words {
  const shown = displayObject(desired);
  const extras = {
    publicAddress: `<public address of ${String(shown['address_id'])}>`,
    userDataPath: sendsUserData(desired) ? PLACEHOLDERS.userData : null,
  };
  const labels = { ...ownershipLabels(ownerOf(declaration)), ...spec, [NONCE_LABEL]: PLACEHOLDERS.nonce };
  return createWords(definition, shown, labels, extras);
}

/** Other tools' labels are sent back but not digested: a change to them does not make the plan stale. */
function updatesOf(
  definition: KindDefinition,
  declaration: Declaration,
  desired: ValueObject,
  spec: Labels,
  { id, actual, resource }: PresentObservation,
): readonly PlannedRequest[] {
  const ownership = ownershipLabels(ownerOf(declaration));
  const ours = labelsOf(actual);
  const wordsFrom = (labels: Labels) =>
    updateWords(definition, displayObject(desired), ownership, spec, { id: id ?? '', labels, actual, rules: null });
  const logical = wordsFrom(ours);
  return wordsFrom({ ...labelsOf(resource), ...ours }).map((words, index) =>
    plannedRequest(words, declaration, logical[index]),
  );
}

function labelsOf(resource: Json): Labels {
  const labels = isJsonObject(resource) ? resource['labels'] : undefined;
  return isJsonObject(labels)
    ? Object.fromEntries(Object.entries(labels).map(([key, value]) => [key, String(value)]))
    : {};
}

function readRequests(declaration: Declaration, desired: Json, limit: number): readonly PlannedRequest[] {
  const { definition, verb } = actionNamed(declaration.action.name);
  const id = isJsonObject(desired) ? String(desired['id'] ?? '') : '';
  if (definition !== null && verb === 'get') return [plannedRequest(getWords(definition, id), declaration)];
  const kinds = definition === null ? KINDS : [definition];
  return kinds.map((kind) => plannedRequest(listWords(kind, limit), declaration));
}
