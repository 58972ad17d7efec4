import { parse, stringify } from 'yaml';
import { isYandex } from './kinds/catalogue.ts';
import type { Kind, Names } from './kinds/kind.ts';
import { FOLDER_ID, SECOND_FOLDER_ID } from './kinds/yandex.ts';
import { type Output, outputsOf, type Publishing } from './outputs.ts';
import { type Fields, listAt, setAt, valueAt } from './values.ts';
import { labelOf } from './world/things.ts';

export const STACKS = ['prod', 'dev', 'pr1'] as const;
export type Stack = (typeof STACKS)[number];
export const PREVIEW: Stack = 'pr1';
/** The stacks that `--all` selects. */
export const LASTING = STACKS.filter((stack) => stack !== PREVIEW);
/** In a run with needs, the other stacks need this one. */
export const BASE: Stack = 'prod';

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
  /** The elements of a loop share their `step` and their `edits`. No step needs an element, or a module's step. */
  readonly form: 'plain' | 'loop' | 'module';
  /** By the id of their kind. */
  readonly needs: Readonly<Record<string, Resource>>;
  /** The numbers of the resources in its `depends_on`. Only those count that stand before it in its playbook. */
  after?: readonly number[];
  /** Of a module: further keys beside its `use`. */
  besideUse?: Fields;
  /** The edits of the kind's plain step, by their path in the step, such as `input.description` or `protect`. */
  readonly edits: Fields;
}

/** A step as one stack reads it. */
export interface Declared {
  readonly address: string;
  /** The file of its playbook. */
  readonly file: string;
  readonly kind: Kind;
  /** The name of its thing. */
  readonly name: string;
  readonly step: Fields;
  /** The labels of the things that it needs. */
  readonly needs: readonly string[];
  /** The paths of its input that have the value of another stack's output. */
  readonly reads?: readonly string[];
}

/** A playbook's steps, each with its edits at that time. */
type Version = ReadonlyMap<Resource, Fields>;

interface Commit {
  readonly story: string;
  readonly before: Version;
  readonly after: Version;
}

const ACCESS = {
  google: { auth: { type: 'bearer', token_env: 'INFRA_SIMULATED_TOKEN' } },
  yandex: {
    auth: { type: 'yc_profile' },
    identity: { project: 'acme', owner: 'team' },
  },
};

/** The end of a resource's name. It is the stack's name, unless somebody gives another value. */
const STACK = '{{ workload.env }}';
/** The one step of each module. */
const INNER = 'main';

export class Playbook {
  resources: Resource[] = [];
  /** The resources that have a delete step. */
  deletions: Resource[] = [];
  /** The steps that were taken out. */
  readonly removed: Resource[] = [];
  readonly unprotect = new Set<string>();
  /** Those that the team may still revert, oldest first. */
  readonly commits: Commit[] = [];
  /** Only the first playbook of a needed stack has it. */
  publishing: Publishing | undefined;
  /** It has `prune: false`. */
  optsOut = false;
  readonly file: string;
  readonly stacks: readonly Stack[];

  constructor(file: string, stacks: readonly Stack[]) {
    this.file = file;
    this.stacks = stacks;
  }

  /** The texts of the playbook and its modules, by file. The loop of the step `emptied` has no elements. */
  texts(emptied?: string): Record<string, string> {
    const steps = this.resources.filter((one) => this.resources.find(({ step }) => step === one.step) === one);
    const workflow = [
      ...steps.map((one) => ({ ...this.#written(one, one.step === emptied), ...this.#dependsOn(one) })),
      ...this.deletions.map((one) => deleteStepOf(one, STACK)),
    ];
    const modules = steps
      .filter(({ form }) => form === 'module')
      .map((one) => {
        const { auth: _auth, ...step } = writtenStep({ ...one, name: '{{ workload.name }}' });
        const inputs = { name: { type: 'string' }, env: { type: 'string' } };
        const module = { inputs, workflow: [{ ...step, step: INNER }] };
        return [this.#fileOf(one), textOf(one.step, module)];
      });
    const outputs = this.outputs().map(({ name, template }) => [name, template]);
    const own = textOf(this.file.replace('.yaml', ''), {
      workload: { env: '{{ infra.stack }}' },
      defaults: { reconcile: 'enforce', ...(this.optsOut && { prune: false }) },
      ...(this.unprotect.size > 0 && { unprotect: [...this.unprotect] }),
      workflow,
      ...(outputs.length > 0 && { outputs: Object.fromEntries(outputs) }),
    });
    return { [this.file]: own, ...Object.fromEntries(modules) };
  }

  version(): Version {
    return new Map(this.resources.map((resource) => [resource, { ...resource.edits }]));
  }

  outputs(): Output[] {
    return this.publishing === undefined ? [] : outputsOf(this.publishing, this.declaredIn(BASE));
  }

  #dependsOn(resource: Resource): Fields {
    const earlier = this.resources.slice(0, this.resources.indexOf(resource));
    const steps = earlier.filter(({ number }) => resource.after?.includes(number)).map(({ step }) => step);
    return steps.length === 0 ? {} : { depends_on: steps };
  }

  #written(resource: Resource, isEmptied: boolean): Fields {
    const { step, form, name } = resource;
    if (form === 'plain') return writtenStep(resource);
    if (form === 'module')
      return {
        step,
        use: `./${this.#fileOf(resource)}`,
        with: { name, env: STACK },
        auth: accessOf(resource).auth,
        ...resource.besideUse,
      };
    const elements = this.resources.filter((one) => one.step === step).map((one) => [keyOf(one), one.name]);
    const loop = { in: Object.fromEntries(isEmptied ? [] : elements), iterator: 'one' };
    return { ...writtenStep({ ...resource, name: '{{ iter.one.value }}' }), loop };
  }

  #fileOf({ form, step }: Resource): string {
    return form === 'module' ? `${step}-of-${this.file}` : this.file;
  }

  declaredIn(stack: Stack): Declared[] {
    return this.resources.map((resource) =>
      this.#read(resource, stack, {
        ...(resource.form === 'module' && resource.besideUse),
        ...stepOf(resource, stack),
        ...this.#dependsOn(resource),
      }),
    );
  }

  deleteStepsIn(stack: Stack): Declared[] {
    return this.deletions.map((resource) => this.#read(resource, stack, deleteStepOf(resource, stack)));
  }

  #read(resource: Resource, stack: Stack, step: Fields): Declared {
    return {
      address: addressOf(resource),
      file: this.file,
      kind: resource.kind,
      name: thingName(resource, stack),
      // A label's value is no use of the resource that it came from.
      needs: Object.values(resource.kind.lateResult ? {} : resource.needs).map((one) => labelIn(one, stack)),
      step,
    };
  }

  /** Takes over the values that `adopt --write` has put into the files. */
  reread(read: (file: string) => string): void {
    for (const resource of this.resources) {
      const { step, kind, edits, form } = resource;
      const steps = listAt(parse(read(this.#fileOf(resource))), 'workflow');
      const written = form === 'module' ? steps[0] : steps.find((one) => one['step'] === step);
      for (const { input } of kind.mutableFields) {
        const value = valueAt(written, `input.${input}`);
        if (String(value).startsWith('{{')) continue;
        // A step of Yandex takes an empty description for none.
        edits[`input.${input}`] = value === '' && isYandex(kind) ? undefined : value;
      }
    }
  }
}

/** `infra` refuses to plan two playbooks together that share a resource, and gives steps of one name other addresses. */
export function overlap(playbooks: readonly Playbook[]): boolean {
  const marks = playbooks.flatMap(({ resources, deletions }) => [
    ...new Set(
      [...resources, ...deletions].flatMap(({ step, number, edits }) => [step, number, edits['logical_id'] ?? step]),
    ),
  ]);
  return new Set(marks).size < marks.length;
}

export function addressOf(resource: Resource): string {
  return resource.step + { plain: '', loop: `[${keyOf(resource)}]`, module: `/${INNER}` }[resource.form];
}

function keyOf({ number }: Resource): string {
  return `e${number}`;
}

/** Yandex steps alternate between two folders, so most references cross them. A loop's elements share their settings. */
function accessOf({ kind, form, number }: Resource) {
  if (!isYandex(kind)) return ACCESS.google;
  const inTurn = form === 'loop' || number % 2 === 0 ? FOLDER_ID : SECOND_FOLDER_ID;
  return { ...ACCESS.yandex, settings: { folder_id: kind.folder ?? inTurn } };
}

function textOf(name: string, body: Fields): string {
  const playbook = { apiVersion: 'infra/v1', metadata: { name }, ...body };
  return stringify(playbook, { lineWidth: 0, aliasDuplicateObjects: false });
}

/** The step as it stands in the file. */
function writtenStep(resource: Resource): Fields {
  const step = stepOf(resource, STACK);
  const [source] = Object.values(resource.needs);
  const { lateResult } = resource.kind;
  if (lateResult !== undefined) {
    const team = valueAt(step, 'input.labels.team');
    setAt(step, 'input.labels.team', `{{ '${team}' if steps.${source?.step}.resource.${lateResult} else 'nobody' }}`);
  }
  return step;
}

/** Whether a delete step can name the resource without the result of another step. */
export function takesDeleteStep(resource: Resource): boolean {
  const { kind, form } = resource;
  if (form !== 'plain' || kind.rotates) return false;
  if (isYandex(kind)) return kind.loop === 'Yandex: update';
  return String(valueAt(stepOf(resource, ''), 'input.name')).startsWith('projects/') || kind.id === 'bucket';
}

function deleteStepOf(resource: Resource, stack: string): Fields {
  const { kind, step, edits } = resource;
  const head = { step, action: kind.action.replace(/ensure$/, 'delete'), ...accessOf(resource) };
  if (isYandex(kind)) return { ...head, logical_id: edits['logical_id'] ?? step };
  return { ...head, input: { name: valueAt(stepOf(resource, stack), 'input.name') } };
}

export function labelIn(resource: Resource, stack: Stack): string {
  return labelOf({ type: resource.kind.type ?? '', name: thingName(resource, stack) });
}

function thingName(resource: Resource, stack: Stack): string {
  return nameOf(resource.needs[resource.kind.namedAfter ?? ''] ?? resource, stack);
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
  const step = structuredClone({
    step: resource.step,
    action: kind.action,
    ...accessOf(resource),
    ...kind.keys,
    input: kind.input(names),
  });
  for (const [path, value] of Object.entries(edits))
    if (value !== undefined || valueAt(step, path) !== undefined) setAt(step, path, value);
  return step;
}

export function valuesFileOf(stack: Stack): string {
  return `${stack}-values.yml`;
}

/** The files beside the playbooks. `stack` is the default one. */
export function configuration(
  playbooks: readonly Playbook[],
  { stack: usual, listsValues = false }: { readonly stack?: Stack; readonly listsValues?: boolean } = {},
): Record<string, string> {
  const hasNeeds = playbooks.some(({ publishing }) => publishing !== undefined);
  const stacks = STACKS.map((stack) => {
    const files = playbooks.filter((one) => one.stacks.includes(stack)).map(({ file }) => file);
    const needs = hasNeeds && stack !== BASE && { needs: { base: BASE } };
    const values = listsValues && { workload: [valuesFileOf(stack)] };
    return [stack, { playbooks: files, ...needs, ...values, ...(stack === PREVIEW && { ephemeral: true }) }];
  });
  const condition = `has(resource.labels) && has(resource.labels.team) && resource.labels.team == '${FORBIDDEN}'`;
  return {
    'infra.yaml': stringify({
      exclusive: false,
      stack: usual,
      policies: ['policy.yaml'],
      stacks: Object.fromEntries(stacks),
    }),
    ...Object.fromEntries(STACKS.map((stack) => [valuesFileOf(stack), stringify({ env: stack })])),
    'policy.yaml': stringify({
      name: 'known-teams',
      resourceTypes: POLICED,
      condition,
      actionType: 'DENY',
      description: 'No.',
    }),
  };
}
