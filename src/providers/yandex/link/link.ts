import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { Declaration, LinkResult } from '../../../core/resource.ts';
import type { Step } from '../../../core/step.ts';
import {
  isMap,
  isUnknown,
  listAt,
  omit,
  textAt,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../core/value.ts';
import { problem } from '../../kit/inputs.ts';
import { draftAll, stepDiagnostic } from '../../kit/linking.ts';
import { fieldKey } from '../kind.ts';
import { ownerOptions, ownershipLabels, positionalIds, urnFor } from '../ownership.ts';
import { withSpec } from '../spec.ts';
import { bindDependencies, deleteOrder, readOrder } from './dependencies.ts';
import { type Draft, draftOf } from './drafts.ts';

/** Turns the Yandex steps of a playbook into declarations, with their URNs, dependencies and order. */
export function link(steps: readonly Step[], stackOf: (step: Step) => string | null): LinkResult {
  const { drafts, diagnostics } = draftAll('yandex', steps, (step) => draftOf(step, stackOf(step)));
  diagnostics.push(...bindDependencies(drafts, steps), ...collisions(drafts), ...sameNames(drafts));
  const deletes = deleteOrder(drafts);
  const declaredIds = drafts.flatMap(({ owner }) => owner?.logicalId ?? []);
  const declarations = new Map<string, Declaration>();
  for (const draft of drafts) {
    const { step, action } = draft;
    const needs = [...new Set([...draft.needs.values(), ...draft.peers].map((target) => target.step.address))];
    const options = optionsOf(draft, declaredIds);
    declarations.set(step.address, {
      address: step.address,
      action: action.spec,
      urn: urnOf(draft),
      desired: withSpec({ action: action.spec, options }, desiredOf(draft)),
      options,
      fields: action.definition?.fieldRules ?? {},
      hindrances: action.definition?.hindrances ?? {},
      dependsOn: [...needs, ...readOrder(draft, drafts)].filter((address) => !step.dependsOn.includes(address)),
      needs,
      batchKey: null,
      ...deletes.get(step.address),
    });
  }
  return { declarations, diagnostics };
}

function optionsOf(
  { step, action, owner, settings, values, needs, hasWrittenId }: Draft,
  declaredIds: readonly string[],
): ValueObject {
  if (owner === null) return { folder_id: settings.folderId };
  const looped = [...needs].flatMap(([field, target]) => positionalIds(target.step).map((form) => [field, form]));
  const forms = positionalIds(step);
  const isPositional = step.isPositional === true && !hasWrittenId;
  return {
    ...ownerOptions(owner),
    dependencies: Object.fromEntries([...needs].map(([field, target]) => [field, target.owner?.logicalId ?? ''])),
    ...(step.resourceId === null ? {} : { resource_id: step.resourceId }),
    ...Object.fromEntries(Object.entries(values).filter(([key]) => action.definition?.options.includes(key))),
    ...(isPositional ? { is_positional: true } : {}),
    ...(isPositional || forms.length === 0 ? {} : { positional_ids: forms, declared_ids: declaredIds }),
    ...(looped.length === 0 ? {} : { positional_dependencies: Object.fromEntries(looped) }),
  };
}

/** The inputs, with ids in place of the names of steps, and the ownership labels. */
function desiredOf({ step, owner, action: { definition, verb }, values, needs, peers: linked }: Draft): ValueObject {
  if (owner === null || definition === null) return values;
  const desired = omit(values, [...definition.options, ...definition.dependencies.map(({ input }) => input)]);
  for (const [field, target] of needs) desired[field] = idOfStep(target.step.address);
  const { peers } = definition;
  if (verb === 'ensure' && peers !== undefined && !isUnknown(values[peers.list])) {
    const items = listAt(values, peers.list)
      .filter(isMap)
      .map((item) => {
        const written = textAt(item, peers.input);
        if (written === '') return item;
        const own = `${step.playbook}/${written}`;
        const peer = step.address === own || linked.some((other) => other.step.address === own) ? own : written;
        return {
          ...omit(item, [peers.input]),
          ...(peer === step.address ? peers.self : { [peers.field]: idOfStep(peer) }),
        };
      });
    // Read again, because the list is kept sorted by content.
    const list = definition.fields.find((field) => fieldKey(field) === peers.list);
    desired[peers.list] = list?.input.read(items, []).value ?? items;
  }
  return { ...desired, labels: ownershipLabels(owner) };
}

function idOfStep(address: string): Value {
  return unknownOf([{ address, path: 'resource.id' }]);
}

/** Logical ids must be unique in a stack, or labels could not tell two resources apart. */
function collisions(drafts: readonly Draft[]): readonly Diagnostic[] {
  const first = new Map<string, Draft>();
  return drafts.flatMap((draft) => {
    const { owner, step, action } = draft;
    if (owner === null) return [];
    const key = [owner.folderId, owner.project, owner.stack, owner.logicalId].join('/');
    const other = first.get(key);
    if (other === undefined) first.set(key, draft);
    if (other === undefined || isSameResource(draft, other)) return [];
    const detail = `${other.step.address} and ${step.address} (${action.spec.name}) have the same logical id ${JSON.stringify(owner.logicalId)}, which is unique in a stack.`;
    return [
      stepDiagnostic(step, problem([], detail, 'INVALID_VALUE', 'Set another logical_id beside input.'), 'logical_id'),
    ];
  });
}

/** Two steps may name one resource on purpose. Two ensure steps whose addresses give the same id do so by accident. */
function isSameResource(draft: Draft, other: Draft): boolean {
  if (draft.action.definition !== other.action.definition) return false;
  return draft.hasWrittenId || other.hasWrittenId || draft.action.verb !== 'ensure' || other.action.verb !== 'ensure';
}

/** Names are unique for a kind in a folder, so the second create would fail. */
function sameNames(drafts: readonly Draft[]): readonly Diagnostic[] {
  const first = new Map<string, Draft>();
  return drafts.filter(isMade).flatMap((draft) => {
    const { resourceType } = draft.action.spec;
    const name = textAt(draft.values, 'name');
    const key = [draft.settings.folderId, resourceType, name].join('/');
    const other = first.get(key);
    if (other === undefined) first.set(key, draft);
    if (name === '' || other === undefined || urnOf(other) === urnOf(draft)) return [];
    const kind = resourceType.replaceAll('_', ' ');
    const detail = `${at(other)} and ${at(draft)} both name their ${kind} ${JSON.stringify(name)}; names must be unique in a folder.`;
    return [stepDiagnostic(draft.step, problem(['name'], detail, 'INVALID_VALUE', 'Give one of them another name.'))];
  });
}

function isMade({ action, step }: Draft): boolean {
  return action.verb === 'ensure' && step.dryRun !== true && step.reconcile !== 'report';
}

function urnOf({ action, owner }: Draft): string | null {
  return owner === null ? null : urnFor(action.spec.service, action.spec.resourceType, owner);
}

function at({ step }: Draft): string {
  const { file, line, column } = step.positions.get('input.name') ?? step.source;
  return `${step.address} at ${file}:${line}:${column}`;
}
