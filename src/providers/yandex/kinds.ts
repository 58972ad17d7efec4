import type { ActionSpec } from '../../core/resource.ts';
import type { StepKind } from '../../core/step.ts';
import { isMap, listAt, textAt, type ValueObject } from '../../core/value.ts';
import { type InputField, inputKeysOf, textField } from '../kit/inputs.ts';
import { idRule } from './inputs/formats.ts';
import type { KindDefinition } from './kind.ts';
import { address } from './kinds/address.ts';
import { disk } from './kinds/disk.ts';
import { instance } from './kinds/instance.ts';
import { network } from './kinds/network.ts';
import { securityGroup } from './kinds/security-group.ts';
import { subnet } from './kinds/subnet.ts';

/** In the order of an inventory. A new kind is one file in kinds/ and one entry here. */
export const KINDS: readonly KindDefinition[] = [instance, disk, network, subnet, address, securityGroup];

export function findKind(name: string): KindDefinition | null {
  return KINDS.find(({ kind }) => kind === name) ?? null;
}

export function kindOf(name: string): KindDefinition {
  const found = findKind(name);
  if (found === null) throw new TypeError(`there is no kind ${name}`);
  return found;
}

/** The kinds whose resources can depend on one of this kind. */
export function dependantKinds(definition: KindDefinition): readonly KindDefinition[] {
  return KINDS.filter((other) =>
    other === definition ? other.peers !== undefined : other.dependencies.some(({ kind }) => kind === definition),
  );
}

export type Verb = 'ensure' | 'delete' | 'list' | 'get' | 'discover';

/** `definition` is null for the inventory of all kinds. */
export interface YandexAction {
  readonly spec: ActionSpec;
  readonly verb: Verb;
  readonly definition: KindDefinition | null;
  readonly input: readonly InputField[];
}

const BY_ID = [textField('id', { required: true, rule: idRule })];

function actionsOf(definition: KindDefinition): readonly YandexAction[] {
  const { service, kind } = definition;
  const input = definition.fields.map((field) => field.input);
  const make = (verb: Verb, stepKind: StepKind, converge: string, fields: readonly InputField[]): YandexAction => ({
    spec: {
      name: `yandex.${service}.${kind}.${verb}`,
      provider: 'yandex',
      kind: stepKind,
      service,
      resourceType: stepKind === 'read' ? 'read' : kind,
      converge,
      inputKeys: inputKeysOf(fields),
    },
    verb,
    definition,
    input: fields,
  });
  return [
    make('ensure', 'ensure', `ensure_${kind}`, input),
    make('delete', 'delete', 'destroy', []),
    make('list', 'read', 'single', []),
    make('get', 'read', 'single', BY_ID),
  ];
}

const DISCOVER: YandexAction = {
  spec: {
    name: 'yandex.inventory.discover',
    provider: 'yandex',
    kind: 'read',
    service: 'inventory',
    resourceType: 'read',
    converge: 'single',
    inputKeys: [],
  },
  verb: 'discover',
  definition: null,
  input: [],
};

export const ACTIONS: ReadonlyMap<string, YandexAction> = new Map(
  [...KINDS.flatMap(actionsOf), DISCOVER].map((action) => [action.spec.name, action]),
);

export function actionNamed(name: string): YandexAction {
  const found = ACTIONS.get(name);
  if (found === undefined) throw new TypeError(`there is no action ${name}`);
  return found;
}

/** For each item of the kind's `peers` list, the id that it refers to, or the empty text. */
export function peerIds({ peers }: KindDefinition, fields: ValueObject): readonly string[] {
  return peers === undefined
    ? []
    : listAt(fields, peers.list).map((item) => (isMap(item) ? textAt(item, peers.field) : ''));
}
