// Edits a playbook's files so that its steps declare the live values. Each edit is proved by loading the result.
import { dirname, join, resolve, sep } from 'node:path';
import type { SourcePosition } from '../../core/diagnostics.ts';
import type { EditObstacle } from '../../core/documents/playbook-edit.ts';
import { isCredentialText } from '../../core/secrets/credential-texts.ts';
import { REDACTED } from '../../core/secrets/redaction.ts';
import type { Step } from '../../core/steps/step.ts';
import { displayObject, isJsonObject, type Json, type JsonObject, once } from '../../core/values/value.ts';
import { isObjectPath, type PlanSource } from '../files/playbook-files.ts';
import { SHELL_PIPE } from '../files/read-bytes.ts';
import { positionOf } from '../yaml/tree.ts';
import { type Difference, holderOf, inputEdits, placeOfField } from './input-edits.ts';
import { type EditableTexts, TemplateReads, traceEdit } from './sources.ts';
import { type EditableFile, type EditedFile, type OtherStack, type Proposal, type Reader, Trial } from './trial.ts';

export interface StepDifference extends Difference {
  readonly step: Step;
  /** The declared value was never applied, so it must stay. */
  readonly isPending: boolean;
}

interface Verdict {
  /** The edited place, or the step's own place where there is an obstacle. */
  readonly source: SourcePosition;
  readonly obstacle: EditObstacle | null;
  /** The other stacks that read the value. */
  readonly sharedWith: readonly string[];
}

export interface Acceptance<D extends StepDifference> {
  /** In the order given. */
  readonly values: readonly (D & Verdict)[];
  readonly files: readonly EditedFile[];
}

/** A stack whose playbooks can't be loaded. It counts as reading all of these editable files. */
export interface UnloadedStack {
  readonly name: string;
  readonly files: readonly string[];
}

export interface OtherStacks {
  readonly loaded: readonly OtherStack[];
  readonly unloaded: readonly UnloadedStack[];
}

export interface Editing extends Reader {
  readonly cwd: string;
  /** The other stacks that read one of these files. */
  othersReading(paths: readonly string[]): Promise<OtherStacks>;
}

export async function acceptLiveValues<D extends StepDifference>(
  editing: Editing,
  differences: readonly D[],
): Promise<Acceptance<D>> {
  const files = editableFiles(editing.source, editing.cwd);
  const texts = new Map(files.map(({ path, text }) => [path, new TemplateReads(text)]));
  const inputOf = once((step: Step) => displayObject(step.input));
  const holderKey = ({ step, path }: D) => JSON.stringify([step.address, holderOf(inputOf(step), path)]);
  const withNewMember = new Set(differences.filter(isNewMember).map(holderKey));
  // If a grant's `groupByEmail` has taken the place of its `userByEmail`, the removal alone would leave it no member.
  const isDisplaced = (one: D) => isRemovedMember(one) && !one.isPending && withNewMember.has(holderKey(one));
  const proposals = new Map(
    differences.map((one) => [one, isDisplaced(one) ? 'not_written' : propose(one, inputOf(one.step), texts)] as const),
  );
  const proposed = [...proposals.values()].filter((proposal) => typeof proposal !== 'string');
  const touched = [...new Set(proposed.flatMap(filesOf))];
  const { loaded = [], unloaded = [] } = touched.length === 0 ? {} : await editing.othersReading(touched);
  const trial = new Trial(editing, loaded, files, editing.cwd);
  const unloadedReaders = (proposal: Proposal) =>
    unloaded.flatMap(({ name, files: read }) => (filesOf(proposal).some((path) => read.includes(path)) ? name : []));
  const refused = await trial.refusedAmong(proposed);
  const isProven = (proposal: Proposal) => !refused.has(proposal) && unloadedReaders(proposal).length === 0;
  const values = [...proposals].map(([difference, proposal]): D & Verdict => {
    const leftAlone = (obstacle: EditObstacle, sharedWith: readonly string[]) => {
      const source = placeOfField(difference.step, difference.path, inputOf(difference.step));
      return { ...difference, source, obstacle, sharedWith };
    };
    if (typeof proposal === 'string') return leftAlone(proposal, []);
    const node = isProven(proposal) ? proposal.nodeEdits[0]?.node : undefined;
    if (node !== undefined) return { ...difference, source: positionOf(node), obstacle: null, sharedWith: [] };
    return leftAlone('shared', [...(refused.get(proposal) ?? []), ...unloadedReaders(proposal)]);
  });
  return { values, files: trial.filesWith(proposed.filter(isProven)) };
}

/** No edit adds a member to a map. A label that has left the playbook looks the same, but is pending. */
function isNewMember({ path, desired, isPending }: StepDifference): boolean {
  return desired === null && !isPending && !path.endsWith(']');
}

function isRemovedMember({ path, actual }: StepDifference): boolean {
  return actual === null && !path.endsWith(']');
}

function filesOf({ nodeEdits }: Proposal): readonly string[] {
  return nodeEdits.map(({ node }) => node.origin.file);
}

function propose(difference: StepDifference, input: JsonObject, texts: EditableTexts): Proposal | EditObstacle {
  const { step, desired, actual } = difference;
  if (holdsSecret(desired) || holdsSecret(actual)) return 'secret';
  if (difference.isPending) return 'pending';
  // A live text with braces would be read as a template.
  if (JSON.stringify(actual).includes('{{')) return 'template';
  const edits = inputEdits(input, difference) ?? [];
  if (edits.length === 0) return 'not_written';
  const traced = edits.map((edit) => traceEdit(step, edit, texts));
  const nodeEdits = traced.filter((edit) => typeof edit !== 'string');
  return traced.find((edit) => typeof edit === 'string') ?? { address: step.address, inputEdits: edits, nodeEdits };
}

function holdsSecret(value: Json): boolean {
  if (typeof value === 'string') return value.includes(REDACTED) || isCredentialText(value);
  return (Array.isArray(value) || isJsonObject(value)) && Object.values(value).some(holdsSecret);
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
