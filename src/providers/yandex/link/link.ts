import type { Diagnostic } from '../../../core/diagnostics.ts';
import { withDeclaredSources } from '../../../core/secrets/secret-sources.ts';
import type { Declaration, LinkResult } from '../../../core/steps/action-spec.ts';
import type { Step } from '../../../core/steps/step.ts';
import {
  displayObject,
  isMap,
  isUnknown,
  listAt,
  mapAt,
  omit,
  pick,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { draftAll, stepDiagnostic } from '../../kit/linking.ts';
import { isChild } from '../children/child.ts';
import { fieldKey, idOfStep } from '../define-kind.ts';
import { CHANGES, NEEDS_RESTART } from '../inputs/change-modes.ts';
import type { KindDefinition } from '../kind-types.ts';
import {
  ownerOptions,
  ownershipLabels,
  placeOfLogicalId,
  positionalIds,
  stackPath,
  urnFor,
} from '../ownership-labels.ts';
import { EMPTIED } from '../read/removed-inputs.ts';
import { withSpec } from '../read/spec.ts';
import { checkResultForms } from './check-result-formats.ts';
import { checkNeighbours, stepFinder } from './cross-step-checks.ts';
import { circularPermissions } from './database-permission-cycles.ts';
import {
  addressOf,
  bindDependencies,
  deleteOrder,
  inferredOrder,
  likelyOrder,
  possibleSources,
  readOrder,
  readSources,
} from './dependencies.ts';
import { type Draft, draftOf, hasResource, type ResourceDraft, withOneMissingStack } from './drafts.ts';
import { checkNestedResults } from './nested-results.ts';

/** Turns the Yandex steps of a playbook into declarations, with their URNs, dependencies and order. */
export function link(steps: readonly Step[], stackOf: (step: Step) => string | null): LinkResult {
  const { drafts, diagnostics: ofSteps } = draftAll('yandex', steps, (step) => draftOf(step, stackOf(step)));
  const diagnostics = withOneMissingStack(ofSteps);
  const resources = drafts.filter(hasResource);
  // Such a draft lacks the input that would tell it from its siblings.
  const unnamed = new Set(diagnostics.flatMap(({ code, address }) => (code === 'STATIC_REQUIRED' ? address : [])));
  diagnostics.push(
    ...bindDependencies(drafts, steps),
    ...checkDeclared(drafts.filter(({ step }) => !unnamed.has(step.address))),
    ...sameLogicalIds(resources),
    ...sameNames(resources),
    ...sameChildren(resources.filter(({ step }) => !unnamed.has(step.address))),
  );
  const deletes = deleteOrder(resources);
  const byStack = Map.groupBy(resources, ({ step }) => step.selectedStack);
  const declaredIds = new Map([...byStack].map(([stack, own]) => [stack, own.map(({ owner }) => owner.logicalId)]));
  const inferred = inferredOrder(resources);
  const likely = likelyOrder(resources, inferred);
  const circles = circularPermissions(resources, inferred);
  diagnostics.push(...circles);
  const declaredKinds = [
    ...new Set(
      resources
        .map(({ definition }) => definition)
        .filter(({ isListedByDefault }) => !isListedByDefault)
        .map(({ kind }) => kind),
    ),
  ];
  const declarations = new Map<string, Declaration>();
  for (const draft of drafts) {
    const { step, action } = draft;
    const own = hasResource(draft)
      ? declareResource(draft, declaredIds.get(step.selectedStack) ?? [], declaredKinds)
      : { urn: null, desired: draft.values, options: { folder_id: draft.folderId }, needs: [] };
    // The engine would report each circle again.
    const firm = circles.length > 0 ? [] : (inferred.get(draft) ?? []);
    const soft = likely.get(draft) ?? [];
    const recordedOrder = [...firm, ...soft];
    const earlier = hasResource(draft) ? [...new Set([...own.needs, ...firm])] : readOrder(draft, resources);
    declarations.set(step.address, {
      address: step.address,
      action: action.spec,
      fields: action.definition?.fieldRules ?? {},
      hindrances: action.definition ? hindrancesOf(action.definition, step) : {},
      changedByHand: action.definition?.changedByHand ?? [],
      dependsOn: earlier.filter((address) => !step.dependsOn.includes(address)),
      ...(!hasResource(draft) && {
        softDependsOn: readSources(draft, resources),
        mayRead: possibleSources(draft, resources),
      }),
      ...(soft.length > 0 && { softDependsOn: soft }),
      batchKey: null,
      ...(recordedOrder.length === 0 ? {} : { recordedOrder }),
      ...own,
      ...deletes.get(draft),
    });
  }
  return { declarations, diagnostics };
}

/** Finds what the declared values and the forms of results already rule out. The drafts are bound to their dependencies. */
function checkDeclared(drafts: readonly Draft[]): readonly Diagnostic[] {
  const ensures = drafts.filter(hasResource).filter(({ action }) => action.verb === 'ensure');
  const find = stepFinder(ensures);
  const byAddress = new Map(drafts.map((draft) => [draft.step.address, draft]));
  return [
    ...checkNeighbours(ensures, desiredOf, find),
    ...checkNestedResults(ensures, find),
    ...checkResultForms(ensures, byAddress, find),
  ];
}

function declareResource(draft: ResourceDraft, declaredIds: readonly string[], declaredKinds: readonly string[]) {
  const { step, definition, action } = draft;
  const mayHaveOtherUsers = action.verb === 'delete' && declaredKinds.length > 0;
  const options = { ...optionsOf(draft, declaredIds), ...(mayHaveOtherUsers ? { declared_kinds: declaredKinds } : {}) };
  const desired = withSpec({ action: draft.action.spec, options }, desiredOf(draft));
  const targets = [...draft.needs.values(), ...draft.peers.values()].filter((target) => target !== draft);
  const parent = isChild(definition) && definition.requests.isSlow ? parentText(draft) : null;
  return {
    urn: urnFor(definition, draft.owner),
    desired,
    options,
    needs: [...new Set(targets.map(addressOf))],
    fields: fieldRulesOf(draft),
    batchKey: parent === null ? null : `yandex:${parent}`,
    file: step.file,
    ...(step.secrets === undefined ? {} : { secrets: step.secrets }),
  };
}

/** Nobody can give `allow_restart` to a step of a shipped module. */
function hindrancesOf(definition: KindDefinition, { module }: Step) {
  const refusal = module?.isShipped ? CHANGES['by hand'].refusal : NEEDS_RESTART;
  return { ...definition.hindrances, ...forRestartFields(definition, refusal) };
}

/** Under `allow_restart`, the fields that need a stop change in place. */
function fieldRulesOf({ definition, values }: ResourceDraft): Declaration['fields'] {
  const { fieldRules } = definition;
  return values['allow_restart'] === true ? { ...fieldRules, ...forRestartFields(definition, 'mutable') } : fieldRules;
}

function forRestartFields<const T>({ fields }: KindDefinition, value: T): Record<string, T> {
  return Object.fromEntries(fields.filter(({ change }) => change === 'restart').map((one) => [fieldKey(one), value]));
}

/** A key that is the same for all children of one parent. Null for a delete step. */
function parentText(draft: ResourceDraft): string | null {
  const desired = displayObject(desiredOf(draft));
  const field = draft.definition.child?.parents.find((key) => key in desired);
  return field === undefined ? null : String(desired[field]);
}

function optionsOf(
  { step, definition, owner, values, needs, folders, passedIds }: ResourceDraft,
  declared: readonly string[],
): ValueObject {
  const looped = [...needs].flatMap(([field, target]) => positionalIds(target.step).map((form) => [field, form]));
  const forms = positionalIds(step);
  const emptied = definition.fields.map(fieldKey).filter((key) => step.input[key] === '' && !(key in values));
  const isPositional = step.isPositional === true && step.logicalId === null;
  return {
    ...ownerOptions(owner),
    dependencies: Object.fromEntries([...needs].map(([field, target]) => [field, target.owner.logicalId])),
    ...(folders.size === 0 ? {} : { folders: Object.fromEntries(folders) }),
    ...(passedIds.size === 0 ? {} : { passed_ids: Object.fromEntries(passedIds) }),
    ...(step.resourceId === null ? {} : { resource_id: step.resourceId }),
    ...pick(values, definition.options),
    ...(step.modifiers?.['unchecked'] == null ? {} : { unchecked: step.modifiers['unchecked'] }),
    ...(emptied.length === 0 ? {} : { [EMPTIED]: emptied }),
    ...(isPositional ? { is_positional: true } : {}),
    ...(isPositional || forms.length === 0 ? {} : { positional_ids: forms, declared_ids: declared }),
    ...(looped.length === 0 ? {} : { positional_dependencies: Object.fromEntries(looped) }),
  };
}

/** The inputs, with ids in place of the names of steps, and the ownership labels. */
function desiredOf({ step, action, owner, definition, values, needs, peers: linked }: ResourceDraft): ValueObject {
  const { peers, options, dependencies, fields } = definition;
  const desired = omit(values, [...options, ...dependencies.map(({ input }) => input)]);
  for (const [field, target] of needs) desired[field] = idOfStep(target.step.address);
  if (peers !== undefined && Array.isArray(values[peers.list])) {
    const items = listAt(values, peers.list).map((item) => {
      if (!isMap(item) || !(peers.input in item)) return item;
      const written = textAt(item, peers.input);
      const peer = linked.get(written)?.step.address ?? written;
      const target = peer === step.address && peers.self ? peers.self : { [peers.field]: idOfStep(peer) };
      return { ...omit(item, [peers.input]), ...target };
    });
    // Read again, because the list is kept sorted by content.
    desired[peers.list] = fields.find((field) => fieldKey(field) === peers.list)?.input.read(items, []).value ?? items;
  }
  // The ownership labels are added to an unknown map once it is known.
  if (isUnknown(values['labels'])) return desired;
  if (!isChild(definition)) return { ...desired, labels: { ...mapAt(values, 'labels'), ...ownershipLabels(owner) } };
  // A delete step that stands for an ensure step still has its secrets.
  return action.verb === 'ensure' ? withDeclaredSources(desired, step) : desired;
}

/** Pairs each draft with the first one of the same key. */
function duplicates(drafts: readonly ResourceDraft[], keyOf: (draft: ResourceDraft) => string) {
  const groups = Map.groupBy(drafts, keyOf);
  const pairs = drafts.map((draft) => ({ draft, first: groups.get(keyOf(draft))?.[0] ?? draft }));
  return pairs.filter(({ draft, first }) => draft !== first);
}

function logicalPath({ owner }: ResourceDraft): string {
  return `${stackPath(owner)}/${owner.logicalId}`;
}

/** Logical ids must be unique in a stack, or labels could not tell two resources apart. */
function sameLogicalIds(drafts: readonly ResourceDraft[]): readonly Diagnostic[] {
  return duplicates(drafts, logicalPath).flatMap(({ first, draft }) => {
    // Two steps may name one resource on purpose. Two ensure steps whose addresses give the same id do so by accident.
    const isOnPurpose = [first, draft].some(({ step, action }) => step.logicalId !== null || action.verb !== 'ensure');
    if (first.definition === draft.definition && isOnPurpose) return [];
    const { step, action, owner } = draft;
    const detail = `${first.step.address} and ${step.address} (${action.spec.name}) have the same logical id "${owner.logicalId}", which is unique in a stack.`;
    const hint = `Set logical_id ${placeOfLogicalId(step)}.`;
    return stepDiagnostic(step, problem([], detail, 'INVALID_VALUE', hint), 'logical_id');
  });
}

/** Names are unique for a kind in a folder or beyond it, so the second create would fail. */
function sameNames(drafts: readonly ResourceDraft[]): readonly Diagnostic[] {
  const creates = drafts.filter(
    ({ step, values, definition }) =>
      'name' in values && !isChild(definition) && !step.dryRun && step.reconcile !== 'report',
  );
  const nameOf = ({ definition, values }: ResourceDraft) => `${definition.kind}/${values['name']}`;
  const inFolder = duplicates(creates, (draft) => `${draft.folderId}/${nameOf(draft)}`);
  const wide = creates.filter((one) => one.definition.naming.uniqueIn && !inFolder.some(({ draft }) => draft === one));
  return [...inFolder, ...duplicates(wide, nameOf)].flatMap(({ first, draft }): readonly Diagnostic[] => {
    if (logicalPath(first) === logicalPath(draft)) return [];
    const { step, definition, values } = draft;
    const scope = first.folderId === draft.folderId ? 'a folder' : definition.naming.uniqueIn;
    const detail = `${placeOfName(first)} and ${placeOfName(draft)} both name their ${definition.kind.replaceAll('_', ' ')} "${values['name']}"; names must be unique in ${scope}.`;
    const error = stepDiagnostic(step, problem(['name'], detail, 'INVALID_VALUE', 'Give one of them another name.'));
    // Without a read, only the guards tell whether two folders lie in one cloud.
    const [own, other] = [draft, first].map((one) => one.step.guard?.requireCloudId ?? null);
    if (scope !== 'a cloud' || (own !== null && own === other)) return [error];
    return own === null || other === null ? [{ ...error, severity: 'warning' }] : [];
  });
}

/** Two steps for one child would undo each other's changes, and pruning one would delete the other's. */
function sameChildren(drafts: readonly ResourceDraft[]): readonly Diagnostic[] {
  const keyed = drafts.filter(
    ({ action, definition }) => action.verb === 'ensure' && definition.child?.keyOf !== undefined,
  );
  const keyOf = (draft: ResourceDraft) =>
    [draft.definition.kind, parentText(draft), draft.definition.child?.keyOf?.(displayObject(desiredOf(draft)))].join(
      ' ',
    );
  return duplicates(keyed, keyOf).flatMap(({ first, draft }) => {
    if (logicalPath(first) === logicalPath(draft)) return [];
    const detail = `${first.step.address} and ${draft.step.address} declare the same ${draft.definition.noun}.`;
    return stepDiagnostic(draft.step, problem([], detail, 'INVALID_VALUE', 'Keep one of them.'));
  });
}

function placeOfName({ step }: Draft): string {
  const { file, line, column } = step.positions.get('input.name') ?? step.source;
  return `${step.address} at ${file}:${line}:${column}`;
}
