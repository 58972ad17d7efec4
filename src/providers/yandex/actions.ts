import type { ActionSpec } from '../../core/steps/resource.ts';
import { type InputField, inputKeysOf, textField } from '../kit/inputs.ts';
import { idRule } from './inputs/formats.ts';
import type { KindDefinition } from './kind.ts';

/** Each file in `kinds/` exports one kind. The bundler finds the files. */
// With a type argument, vitest would not see the call, and would cache a stale list.
const FILES = Object.values(import.meta.glob('./kinds/*.ts', { eager: true })) as Record<string, KindDefinition>[];

export const KINDS: readonly KindDefinition[] = FILES.flatMap((file) => Object.values(file)).sort(
  (a, b) => a.order.inventory - b.order.inventory,
);

export function findKind(name: string): KindDefinition | null {
  return KINDS.find(({ kind }) => kind === name) ?? null;
}

export function kindOf(name: string): KindDefinition {
  const found = findKind(name);
  if (found === null) throw new TypeError(`there is no kind ${name}`);
  return found;
}

export interface YandexAction {
  readonly spec: ActionSpec;
  readonly verb: 'ensure' | 'delete' | 'list' | 'get' | 'discover';
  /** Null for the inventory of all kinds. */
  readonly definition: KindDefinition | null;
  readonly input: readonly InputField[];
}

export function actionName({ service, kind }: KindDefinition, verb: YandexAction['verb']): string {
  return `yandex.${service}.${kind}.${verb}`;
}

function defineAction(
  definition: KindDefinition | null,
  verb: YandexAction['verb'],
  input: InputField[],
): YandexAction {
  const kind = verb === 'ensure' || verb === 'delete' ? verb : 'read';
  const resourceType = definition === null || kind === 'read' ? 'read' : definition.kind;
  const spec: ActionSpec = {
    name: definition === null ? 'yandex.inventory.discover' : actionName(definition, verb),
    provider: 'yandex',
    kind,
    service: definition?.service ?? 'inventory',
    resourceType,
    converge: { ensure: `ensure_${resourceType}`, delete: 'destroy', read: 'single' }[kind],
    inputKeys: inputKeysOf(input),
  };
  return { spec, verb, definition, input };
}

function actionsOf(definition: KindDefinition): readonly YandexAction[] {
  const inputs = definition.fields.map((field) => field.input);
  return [
    defineAction(definition, 'ensure', inputs),
    defineAction(definition, 'delete', []),
    defineAction(definition, 'list', []),
    defineAction(definition, 'get', [textField('id', { required: true, rule: idRule })]),
  ];
}

export const ACTIONS: ReadonlyMap<string, YandexAction> = new Map(
  [...KINDS.flatMap(actionsOf), defineAction(null, 'discover', [])].map((action) => [action.spec.name, action]),
);

export function actionNamed(name: string): YandexAction {
  const found = ACTIONS.get(name);
  if (found === undefined) throw new TypeError(`there is no action ${name}`);
  return found;
}
