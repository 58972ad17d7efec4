import { parse, stringify } from 'yaml';
import { isYandex } from './kinds/catalogue.ts';
import type { Kind, Names } from './kinds/kind.ts';
import { FOLDER_ID } from './kinds/yandex.ts';
import { type Fields, listAt, setAt, valueAt } from './values.ts';
import { labelOf } from './world/things.ts';

export const STACKS = ['dev', 'prod', 'pr1'] as const;
export type Stack = (typeof STACKS)[number];
export const PREVIEW: Stack = 'pr1';

/** The policy forbids this value of the label `team` on a topic, a bucket and a network of Yandex. */
export const FORBIDDEN = 'forbidden';
export const POLICED = ['google.pubsub.topics', 'google.storage.buckets', 'yandex.vpc.network'];

/** A step, as the team thinks of it. */
export interface Resource {
  step: string;
  /** The resource's name without its stack. */
  name: string;
  readonly number: number;
  readonly kind: Kind;
  /** Its name is the same in every stack. */
  readonly isShared: boolean;
  /** By the id of their kind. */
  readonly needs: Readonly<Record<string, Resource>>;
  /** The edits of the kind's plain step, by their path in the step, such as `input.description` or `protect`. */
  readonly edits: Fields;
}

/** A step as one stack reads it. */
export interface Declared {
  readonly address: string;
  readonly kind: Kind;
  /** The name of its thing. */
  readonly name: string;
  readonly step: Fields;
  /** The labels of the things that it needs. */
  readonly needs: readonly string[];
}

const ACCESS = {
  google: { auth: { type: 'bearer', token_env: 'INFRA_SIMULATED_TOKEN' } },
  yandex: {
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER_ID },
    identity: { project: 'acme', owner: 'team' },
  },
};

export class Playbook {
  resources: Resource[] = [];
  readonly file: string;
  readonly stacks: readonly Stack[];

  constructor(file: string, stacks: readonly Stack[]) {
    this.file = file;
    this.stacks = stacks;
  }

  text(): string {
    const workflow = this.resources.map((resource) => stepOf(resource, '{{ infra.stack }}'));
    const playbook = {
      apiVersion: 'infra/v1',
      metadata: { name: 'life' },
      defaults: { reconcile: 'enforce' },
      workflow,
    };
    return stringify(playbook, { lineWidth: 0, aliasDuplicateObjects: false });
  }

  declaredIn(stack: Stack): Declared[] {
    const thingName = (one: Resource) => nameOf(one.needs[one.kind.namedAfter ?? ''] ?? one, stack);
    return this.resources.map((resource) => ({
      address: resource.step,
      kind: resource.kind,
      name: thingName(resource),
      needs: Object.values(resource.needs).map((one) => labelOf({ type: one.kind.type ?? '', name: thingName(one) })),
      step: stepOf(resource, stack),
    }));
  }

  /** Takes over the values that `adopt --write` has put into the file. */
  reread(text: string): void {
    const steps = listAt(parse(text), 'workflow');
    for (const { step, kind, edits } of this.resources) {
      const written = steps.find((one) => one['step'] === step);
      for (const { input } of kind.dials) {
        const value = valueAt(written, `input.${input}`);
        // A step of Yandex takes an empty description for none.
        edits[`input.${input}`] = value === '' && isYandex(kind) ? undefined : value;
      }
    }
  }
}

function nameOf({ name, isShared }: Resource, stack: string): string {
  return name + (isShared ? 'all' : stack);
}

function stepOf(resource: Resource, stack: string): Fields {
  const { kind, needs, number, edits } = resource;
  const needed = (id: string) => needs[id] ?? resource;
  const names: Names = {
    name: nameOf(resource, stack),
    number,
    of: (id) => nameOf(needed(id), stack),
    step: (id) => needed(id).step,
  };
  const access = ACCESS[isYandex(kind) ? 'yandex' : 'google'];
  const step = structuredClone({
    step: resource.step,
    action: kind.action,
    ...access,
    ...kind.keys,
    input: kind.input(names),
  });
  for (const [path, value] of Object.entries(edits))
    if (value !== undefined || valueAt(step, path) !== undefined) setAt(step, path, value);
  return step;
}

/** The files beside the playbooks. */
export function configuration(playbooks: readonly Playbook[]): Record<string, string> {
  const stacks = playbooks.flatMap(({ file, stacks: own }) =>
    own.map((stack) => [stack, { playbooks: [file], ...(stack === PREVIEW && { ephemeral: true }) }]),
  );
  const condition = `has(resource.labels) && has(resource.labels.team) && resource.labels.team == '${FORBIDDEN}'`;
  return {
    'infra.yaml': stringify({ policies: ['policy.yaml'], stacks: Object.fromEntries(stacks) }),
    'policy.yaml': stringify({
      name: 'known-teams',
      resourceTypes: POLICED,
      condition,
      actionType: 'DENY',
      description: 'No.',
    }),
  };
}
