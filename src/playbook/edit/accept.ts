// Edits a playbook's files so that its steps declare the live values. Each edit is proved by loading the result.
import { dirname, join, resolve, sep } from 'node:path';
import type { SourcePosition } from '../../core/diagnostics.ts';
import type { EditObstacle } from '../../core/documents/playbook-edit.ts';
import { groupBy } from '../../core/graph.ts';
import { isCredentialText } from '../../core/secrets/credential-texts.ts';
import { REDACTED } from '../../core/secrets/redaction.ts';
import type { Playbook, Step } from '../../core/steps/step.ts';
import { displayObject, isJsonObject, type Json } from '../../core/values/value.ts';
import { isObjectPath, type PlanSource } from '../files/playbook-files.ts';
import { SHELL_PIPE } from '../files/read-bytes.ts';
import { positionOf } from '../yaml/tree.ts';
import { type Difference, edited, type InputEdit, inputEdits, isSameValue, placeOfField } from './input-edits.ts';
import { type EditableTexts, traceEdit } from './sources.ts';
import { type NodeEdit, type Splice, spliced, YamlText } from './splices.ts';

export interface StepDifference extends Difference {
  readonly step: Step;
}

export interface EditableFile {
  /** As positions and messages name it. */
  readonly path: string;
  readonly fullPath: string;
  readonly text: string;
}

export interface EditedFile extends EditableFile {
  readonly splices: readonly Splice[];
}

export interface Acceptance<D extends StepDifference> {
  /** In the order given. `source` is the edited place, or the step's own place where there is an obstacle. */
  readonly values: readonly (D & { readonly source: SourcePosition; readonly obstacle: EditObstacle | null })[];
  readonly files: readonly EditedFile[];
}

export interface Editing {
  readonly playbook: Playbook;
  readonly source: PlanSource;
  readonly cwd: string;
  /** Null if the changed source has an error. */
  load(source: PlanSource): Promise<Playbook | null>;
}

interface Proposal<D = StepDifference> {
  readonly difference: D;
  readonly inputEdits: readonly InputEdit[];
  readonly nodeEdits: readonly NodeEdit[];
}

export async function acceptLiveValues<D extends StepDifference>(
  editing: Editing,
  differences: readonly D[],
): Promise<Acceptance<D>> {
  const trial = new Trial(editing);
  const proposals = new Map(differences.map((difference) => [difference, propose(difference, trial.texts)]));
  const proposed = [...proposals.values()].filter((proposal) => typeof proposal !== 'string');
  // The instances of a loop share their text, so their edits stand or fall together.
  const groups = groupBy(proposed, ({ nodeEdits }) => nodeEdits.map(editId).join());
  const proven = new Set(await trial.provenAmong([...groups.values()]));
  const values = [...proposals].map(([difference, proposal]) => {
    const node = typeof proposal !== 'string' && proven.has(proposal) ? proposal.nodeEdits[0]?.node : undefined;
    if (node !== undefined) return { ...difference, source: positionOf(node), obstacle: null };
    const obstacle = typeof proposal === 'string' ? proposal : 'shared';
    return { ...difference, source: placeOfField(difference.step, difference.path), obstacle };
  });
  return { values, files: trial.filesWith([...proven]) };
}

function propose<D extends StepDifference>(difference: D, texts: EditableTexts): Proposal<D> | EditObstacle {
  const { step, desired, actual } = difference;
  if (holdsSecret(desired) || holdsSecret(actual)) return 'secret';
  // A live text with braces would be read as a template.
  if (JSON.stringify(actual).includes('{{')) return 'template';
  const edits = inputEdits(displayObject(step.input), difference) ?? [];
  if (edits.length === 0) return 'not_written';
  const traced = edits.map((edit) => traceEdit(step, edit, texts));
  const nodeEdits = traced.filter((edit) => typeof edit !== 'string');
  return traced.find((edit) => typeof edit === 'string') ?? { difference, inputEdits: edits, nodeEdits };
}

function holdsSecret(value: Json): boolean {
  if (typeof value === 'string') return value.includes(REDACTED) || isCredentialText(value);
  return (Array.isArray(value) || isJsonObject(value)) && Object.values(value).some(holdsSecret);
}

function editId({ node, ...edit }: NodeEdit): string {
  const key = edit.kind === 'replace' ? null : edit.key;
  return JSON.stringify([node.origin.file, node.offset, edit.kind, key, edit.kind === 'remove' ? null : edit.value]);
}

/** The playbooks, their workload files and their own modules. A package's files are not the caller's to edit. */
export function editableFiles({ files, workloads }: PlanSource, cwd: string): readonly EditableFile[] {
  const modules = files.flatMap((playbook) =>
    Object.values(playbook.modules ?? {})
      .filter(({ home, path }) => home !== null && !path.split(sep).includes('node_modules'))
      .map(({ path, text }) => ({
        path: join(dirname(playbook.path), path),
        fullPath: resolve(dirname(playbook.fullPath), path),
        text,
      })),
  );
  const all = [...files, ...workloads.map((file) => ({ ...file, fullPath: resolve(cwd, file.path) })), ...modules];
  const onDisk = all.flatMap(({ path, fullPath, text }) =>
    text === null || isObjectPath(path) || SHELL_PIPE.test(fullPath) ? [] : { path, fullPath, text },
  );
  return [...new Map(onDisk.map((file) => [file.path, file])).values()];
}

/** Tries edits on copies of the texts. */
class Trial {
  readonly texts: EditableTexts;
  readonly #editing: Editing;
  readonly #files: readonly EditableFile[];
  readonly #parsed = new Map<string, YamlText>();

  constructor(editing: Editing) {
    this.#editing = editing;
    this.#files = editableFiles(editing.source, editing.cwd);
    this.texts = new Map(this.#files.map(({ path, text }) => [path, text]));
  }

  /** Halves the groups until the ones that fail are found, since each try loads the whole playbook. */
  async provenAmong(
    groups: readonly (readonly Proposal[])[],
    proven: readonly Proposal[] = [],
  ): Promise<readonly Proposal[]> {
    const all = [...proven, ...groups.flat()];
    if (groups.length === 0 || (await this.#changesNothingElse(all))) return all;
    if (groups.length === 1) return proven;
    const half = groups.length >> 1;
    return this.provenAmong(groups.slice(half), await this.provenAmong(groups.slice(0, half), proven));
  }

  filesWith(proposals: readonly Proposal[]): readonly EditedFile[] {
    const edits = new Map(proposals.flatMap(({ nodeEdits }) => nodeEdits.map((edit) => [editId(edit), edit])));
    const byFile = groupBy([...edits.values()], ({ node }) => node.origin.file);
    return this.#files.flatMap((file) => {
      const own = byFile.get(file.path);
      if (own === undefined) return [];
      const yaml = this.#parsed.get(file.path) ?? new YamlText(file.text);
      this.#parsed.set(file.path, yaml);
      return { ...file, splices: yaml.splicesFor(own) };
    });
  }

  /** Whether the edited files give the same steps, with exactly the proposed inputs. */
  async #changesNothingElse(proposals: readonly Proposal[]): Promise<boolean> {
    const { playbook, source, load } = this.#editing;
    const texts = new Map(this.filesWith(proposals).map(({ path, text, splices }) => [path, spliced(text, splices)]));
    const { steps = [] } = (await load(withTexts(source, texts))) ?? {};
    const byStep = groupBy(proposals, ({ difference }) => difference.step.address);
    const isAsProposed = ({ address, input }: Step, after: Step | undefined) => {
      const edits = byStep.get(address)?.flatMap((proposal) => proposal.inputEdits) ?? [];
      return after?.address === address && isSameValue(edited(displayObject(input), edits), displayObject(after.input));
    };
    return steps.length === playbook.steps.length && playbook.steps.every((step, at) => isAsProposed(step, steps[at]));
  }
}

function withTexts(source: PlanSource, texts: ReadonlyMap<string, string>): PlanSource {
  const current = <File extends { readonly text: string | null }>(file: File, path: string): File => ({
    ...file,
    text: texts.get(path) ?? file.text,
  });
  const files = source.files.map((playbook) => {
    const modules = Object.entries(playbook.modules ?? {}).map(
      ([use, module]) => [use, current(module, join(dirname(playbook.path), module.path))] as const,
    );
    return { ...current(playbook, playbook.path), ...(playbook.modules && { modules: Object.fromEntries(modules) }) };
  });
  return { ...source, files, workloads: source.workloads.map((file) => current(file, file.path)) };
}
