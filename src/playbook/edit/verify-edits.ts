// Proves edits by loading the edited file contents, for the run's own steps and for those of other stacks.

import { dirname, join, resolve } from 'node:path';
import { PLACE_KEYS } from '../../core/steps/common-keys.ts';
import type { Playbook, Step } from '../../core/steps/step.ts';
import { display, displayObject, mapMembers, once } from '../../core/values/value.ts';
import type { DataFiles, PlanSource, TextFile } from '../files/playbook-files.ts';
import { realPath } from '../files/unrecorded-path.ts';
import { revealed } from '../template/secret-propagation.ts';
import { differingKeys, editableValues, edited, type InputEdit, type Keys } from './input-edits.ts';
import { type NodeEdit, type NodePlace, type Splice, spliced, YamlText } from './splice-yaml.ts';
import { insertionsFor, type Override } from './stack-overrides.ts';
import { Trace } from './trace-to-source.ts';

export interface EditableFile {
  /** As positions and messages name it. */
  readonly path: string;
  readonly fullPath: string;
  readonly text: string;
}

export interface EditedFile extends EditableFile {
  readonly splices: readonly Splice[];
}

/** Loaded playbooks, which can be loaded again from changed file contents. */
export interface Reader {
  readonly playbook: Playbook;
  readonly source: PlanSource;
  /** Null if the changed source has an error. */
  load(source: PlanSource): Promise<Playbook | null>;
}

export interface OtherStack extends Reader {
  /** The editable files that it reads. */
  readonly files: readonly string[];
  /** The name or pattern of a step's stack. Null if it is one of the run's own. */
  stackOf(step: Pick<Step, 'stack'>): string | null;
}

/** The edits that make one step declare one live value. */
export interface Proposal {
  readonly address: string;
  readonly inputEdits: readonly InputEdit[];
  readonly nodeEdits: readonly (NodeEdit | Override)[];
}

/** A step or an output that the edits would change in a way that nobody proposed. */
interface Objection {
  /** Null for a step of the run. */
  readonly stack: string | null;
  /** Where its changed values are written, as far as that can be traced. */
  readonly places: readonly string[];
}

/** Each try loads whole playbooks, so a fixed number of them keeps the time linear. */
const MOST_TRIES = 64;

export class Trial {
  readonly #own: Reader;
  readonly #others: readonly OtherStack[];
  readonly #files: readonly EditableFile[];
  readonly #realPath: (path: string) => string;
  readonly #parsed = once((text: string) => new YamlText(text));
  readonly #refused = new Map<Proposal, readonly string[]>();
  #tries = 0;

  constructor(own: Reader, others: readonly OtherStack[], files: readonly EditableFile[], cwd: string) {
    [this.#own, this.#others, this.#files] = [own, others, files];
    this.#realPath = once((path: string) => realPath(resolve(cwd, path)));
  }

  /** The proposals that can't be made, each with the other stacks that it would change. */
  async refusedAmong(
    proposals: readonly Proposal[],
    proven: readonly Proposal[] = [],
  ): Promise<ReadonlyMap<Proposal, readonly string[]>> {
    this.#tries = 0;
    // The instances of a loop share their text, so their edits stand or fall together.
    await this.#prove([...Map.groupBy(proposals, ({ nodeEdits }) => nodeEdits.map(editId).join()).values()], proven);
    return this.#refused;
  }

  filesWith(proposals: readonly Proposal[]): readonly EditedFile[] {
    const edits = new Map(proposals.flatMap(({ nodeEdits }) => nodeEdits.map((edit) => [editId(edit), edit])));
    const byFile = Map.groupBy([...edits.values()], ({ node }) => node.origin.file);
    return this.#files.flatMap((file) => {
      const own = byFile.get(file.path);
      if (own === undefined) return [];
      const insertions = insertionsFor(own.filter((edit) => edit.kind === 'override'));
      const inPlace = own.filter((edit) => edit.kind !== 'override');
      return { ...file, splices: this.#parsed(file.text).splicesFor([...inPlace, ...insertions]) };
    });
  }

  /** Drops the groups that an objection is traced to. If none is, it halves the groups to find the culprit. */
  async #prove(groups: readonly (readonly Proposal[])[], proven: readonly Proposal[]): Promise<readonly Proposal[]> {
    if (groups.length === 0) return proven;
    const all = [...proven, ...groups.flat()];
    const objections = await this.#objectionsTo(all);
    if (objections.length === 0) return all;
    const traced = objections.flatMap((objection) => objection.places.map((place) => ({ ...objection, place })));
    const byPlace = Map.groupBy(traced, ({ place }) => place);
    const innocent = groups.filter((group) => {
      const own = (group[0]?.nodeEdits ?? []).flatMap((edit) => byPlace.get(this.#placeOf(edit)) ?? []);
      if (own.length > 0) this.#refuse(group, own);
      return own.length === 0;
    });
    const mayGoOn = this.#tries < MOST_TRIES;
    if (mayGoOn && innocent.length < groups.length) return this.#prove(innocent, proven);
    if (mayGoOn && groups.length > 1) {
      const half = groups.length >> 1;
      return this.#prove(groups.slice(half), await this.#prove(groups.slice(0, half), proven));
    }
    this.#refuse(innocent.flat(), objections);
    return proven;
  }

  #refuse(proposals: readonly Proposal[], objections: readonly Objection[]): void {
    const stacks = [...new Set(objections.flatMap(({ stack }) => stack ?? []))];
    for (const proposal of proposals) this.#refused.set(proposal, stacks);
  }

  async #objectionsTo(proposals: readonly Proposal[]): Promise<readonly Objection[]> {
    this.#tries += 1;
    const files = this.filesWith(proposals);
    const texts = new Map(files.map(({ path, text, splices }) => [this.#realPath(path), spliced(text, splices)]));
    const textOf = (path: string) => texts.get(this.#realPath(path));
    const byStep = Map.groupBy(proposals, ({ address }) => address);
    const editsOf = ({ address }: Step) => byStep.get(address)?.flatMap(({ inputEdits }) => inputEdits) ?? [];
    const changes = await this.#changedSteps(this.#own, textOf, editsOf);
    let objections: readonly Objection[] = changes.map(({ places }) => ({ stack: null, places }));
    for (const other of this.#others) {
      const theirs = (await this.#changedSteps(other, textOf, () => [])).flatMap(({ step, places }) => {
        const stack = other.stackOf(step);
        return stack === null ? [] : { stack, places };
      });
      objections = [...objections, ...theirs];
    }
    return objections;
  }

  /** The steps that the edited files do not give with exactly the proposed inputs, those that they add, and outputs. */
  async #changedSteps(
    { playbook, source, load }: Reader,
    textOf: TextOf,
    editsOf: (step: Step) => readonly InputEdit[],
  ) {
    const loaded = await load(withTexts(source, textOf));
    const after = new Map(loaded?.steps.map((step) => [step.address, step]));
    const changed = playbook.steps.flatMap((step) => {
      const now = after.get(step.address);
      after.delete(step.address);
      if (now === undefined || besideInput(now) !== besideInput(step)) return { step, places: [] };
      if (playbook === this.#own.playbook && skippedInputs(now) !== skippedInputs(step)) return { step, places: [] };
      const keys = differingKeys(edited(editableValues(step), editsOf(step)), editableValues(now));
      return keys.length === 0 ? [] : { step, places: keys.flatMap((own) => this.#placesOn(step, own)) };
    });
    const hasOtherOutputs = loaded !== null && outputsOf(loaded) !== outputsOf(playbook);
    const others = [...after.values(), ...(hasOtherOutputs ? [playbook.steps[0] ?? { stack: null }] : [])];
    return [...changed, ...others.map((step) => ({ step, places: [] }))];
  }

  #placesOn(step: Step, keys: Keys): readonly string[] {
    const { way, variables } = new Trace(step, { kind: 'replace', keys, value: null });
    return [...way.map(({ node, key }) => this.#place(node, key)), ...variables.map((path) => path.join('.'))];
  }

  /** A map's other members outlast the removal of one. Any other edit may change all of its node. */
  #placeOf(edit: NodeEdit | Override): string {
    if (edit.kind === 'override') return edit.edit.keys.join('.');
    return this.#place(edit.node, edit.kind === 'remove' && edit.node.kind === 'map' ? String(edit.key) : null);
  }

  #place({ origin, offset, kind }: NodePlace, key: string | number | null): string {
    return JSON.stringify([this.#realPath(origin.file), offset, kind, key]);
  }
}

function editId({ node, ...edit }: NodeEdit | Override): string {
  return JSON.stringify([node.origin.file, node.offset, edit]);
}

/** The other parts of a step that a variable can set, and a plan depends on. */
function besideInput(step: Step): string {
  const { action, stack, reconcile, dryRun, protect, replace, settings, identity, logicalId, resourceId } = step;
  const modifiers = displayObject(step.modifiers ?? {});
  const places = PLACE_KEYS.map((key) => display(step.commonKeys?.[key] ?? null));
  const keys = [action, stack, reconcile, dryRun, protect, replace, settings, identity, logicalId, resourceId];
  const secrets = [...(step.secrets?.values() ?? [])].map((one) => (one.refs.length > 0 ? one.form : revealed(one)));
  return JSON.stringify([step.skip === null, modifiers, places, step.dependsOn, step.droppedFields, keys, secrets]);
}

/** A skipped step may run another time. */
function skippedInputs({ declares = [] }: Step): string {
  return JSON.stringify(declares.map((step) => [editableValues(step), besideInput(step)]));
}

/** Other stacks may read them. */
function outputsOf({ outputs = [] }: Playbook): string {
  return JSON.stringify(outputs.map(({ value }) => display(value)));
}

/** Undefined for a file that is not edited. */
type TextOf = (path: string) => string | undefined;

function withTexts(source: PlanSource, textOf: TextOf): PlanSource {
  const current = <File extends { readonly text: string }>(file: File, path: string): File => ({
    ...file,
    text: textOf(path) ?? file.text,
  });
  const dataOf = ({ data }: { readonly data?: DataFiles | undefined }) => {
    const edit = (files: readonly TextFile[]) => files.map((file) => current(file, file.path));
    return data && { data: mapMembers(data, edit) };
  };
  const files = source.files.map((playbook) => {
    const modules = Object.entries(playbook.modules ?? {}).map(
      ([use, module]) =>
        [use, { ...current(module, join(dirname(playbook.path), module.path)), ...dataOf(module) }] as const,
    );
    const used = playbook.modules && { modules: Object.fromEntries(modules) };
    return { ...current(playbook, playbook.path), ...dataOf(playbook), ...used };
  });
  return { ...source, files, workloads: source.workloads.map((file) => current(file, file.path)) };
}
