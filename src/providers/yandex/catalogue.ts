import type { ProviderCatalogue } from '../../core/steps/catalogue.ts';
import type { ChangeContext, Declaration, InputProblem, PlannedRequest } from '../../core/steps/resource.ts';
import type { GuardSpec, Step } from '../../core/steps/step.ts';
import {
  display,
  displayObject,
  isJsonObject,
  isKnown,
  isMap,
  type Json,
  listAt,
  mapAt,
  objectOf,
  omit,
  textAt,
  type ValueObject,
} from '../../core/values/value.ts';
import { fieldDangers } from '../kit/dangers.ts';
import { type InputReading, readInput } from '../kit/inputs.ts';
import { ACTIONS, actionName, actionNamed, findKind, KINDS } from './actions.ts';
import { checkValues, peerIds, sendsUserData, type Words } from './kind.ts';
import { link } from './link/link.ts';
import { NONCE_LABEL, ownerOf, ownerOfUrn, ownerOptions, ownershipLabels, SPEC_LABEL } from './ownership.ts';
import { LIST_RESULT, RESULT, specLabel, withSpec } from './spec.ts';
import { createWords, deleteWords, getWords, listWords, lookupCommands, suffix, updateWords } from './yc/commands.ts';
import { readSettings } from './yc/settings.ts';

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
  lookupOf: lookupCommands,
  removalOf,
  containersOf,
  uniqueName: ({ resourceType, urn, lastDesired }) => {
    const [owner, name] = [ownerOfUrn(urn, {}), textAt(objectOf(lastDesired), 'name')];
    return owner === null || name === '' ? null : [owner.folderId, resourceType, name].join('/');
  },
  traitsOf: (resourceType) => ({
    protectedByDefault: false,
    takesContents: false,
    losesData: findKind(resourceType)?.losesData ?? false,
    isContainer: findKind(resourceType)?.isContainer ?? false,
    endsWithContainer: false,
  }),
  validateResolved,
  complete,
  defer,
  checkGuard,
  dangersOf: (resourceType, before, after) => fieldDangers(findKind(resourceType)?.dangers ?? {}, before, after),
  grantsIn: () => [],
  requests,
  readRequests,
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
    action: actionNamed(actionName(definition, 'ensure')).spec,
    urn,
    desired,
    options: ownerOptions(owner),
    fields: definition.fieldRules,
    dependsOn: [],
    needs: [],
    batchKey: null,
  };
}

function removalOf(resourceType: string, urn: string, desired: Json) {
  const definition = findKind(resourceType);
  if (definition === null) return null;
  const step = { action: actionName(definition, 'delete'), input: {} };
  const found = ownerOfUrn(urn, objectOf(desired));
  if (found === null) return step;
  const { folderId, project, owner, logicalId } = found;
  return { ...step, tool: { settings: { folder_id: folderId }, identity: { project, owner }, logical_id: logicalId } };
}

/** Reads the inputs that were unknown when the step was linked. */
function readLate(declaration: Declaration, desired: ValueObject): InputReading {
  const late = actionNamed(declaration.action.name).input.filter(
    ({ key }) => !isKnown(declaration.desired[key] ?? null),
  );
  return readInput(late, Object.fromEntries(late.map(({ key }) => [key, desired[key] ?? null])));
}

function validateResolved(declaration: Declaration, desired: ValueObject): readonly InputProblem[] {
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
function checkGuard(guard: GuardSpec, declaration: Declaration): readonly InputProblem[] {
  const folderId = textAt(declaration.options, 'folder_id');
  if (guard.requireFolder === null || guard.requireFolder === folderId) return [];
  const detail = `The step uses the folder ${folderId}, but the guard pins ${guard.requireFolder}.`;
  return [{ path: [], code: 'GUARD', detail, hint: 'Correct settings.folder_id, or use the guard of that folder.' }];
}

/** The profile is left out, so that a digest is the same for every caller. */
function plannedRequest(words: Words, { options }: Declaration, logical = words): PlannedRequest {
  const folderId = textAt(options, 'folder_id');
  const argv = ['yc', ...words, ...suffix('<profile>', folderId)];
  return { logical: [...logical, '--folder-id', folderId], call: { argv } };
}

/** Texts in angle brackets stand for values that only an apply has. They are part of the digest. */
function requests({ declaration, desired, change, observation }: ChangeContext): readonly PlannedRequest[] {
  const definition = findKind(declaration.action.resourceType);
  if (definition === null) return [];
  const id = observation?.id ?? '<resolved id>';
  if (change === 'delete') return [plannedRequest(deleteWords(definition, id), declaration)];
  if (change === 'create') {
    const shown = displayObject(desired);
    const words = createWords(definition, shown, {
      labels: { ...ownershipLabels(ownerOf(declaration)), ...specLabel(desired), [NONCE_LABEL]: '<nonce>' },
      publicAddress: `<public address of ${shown['address_id']}>`,
      userDataPath: sendsUserData(desired) ? '<private copy of the user data>' : null,
    });
    return [plannedRequest(words, declaration)];
  }
  if (observation === null) return [];
  // Other tools' labels are sent back, but are not in the logical form: a change to them does not make the plan stale.
  const base = {
    id,
    actual: observation.change.normalized,
    labels: objectOf(objectOf(observation.resource)['labels']),
    rules: null,
  };
  const logical = updateWords(declaration, desired, { ...base, labels: {} });
  return updateWords(declaration, desired, base).map((words, at) => plannedRequest(words, declaration, logical[at]));
}

function readRequests(declaration: Declaration, desired: ValueObject, step: Step): readonly PlannedRequest[] {
  const { definition, verb } = actionNamed(declaration.action.name);
  const id = String(display(desired['id'] ?? ''));
  const { settings } = readSettings(step.settings);
  return (definition === null ? KINDS : [definition]).map((kind) =>
    plannedRequest(verb === 'get' ? getWords(kind, id) : listWords(kind, settings), declaration),
  );
}
