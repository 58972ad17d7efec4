// Edits a playbook's files so that its steps declare the live values. Each edit is proved by loading the result.

import { dirname, join, resolve } from 'node:path';
import type { SourcePosition } from '../../core/diagnostics.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { EditObstacle } from '../../core/documents/playbook-edit.ts';
import { isInPackage } from '../../core/file-paths.ts';
import { mayBeCredential } from '../../core/secrets/secret-forms.ts';
import { hasHiddenLine, hasKeyMarks } from '../../core/secrets/ssh-key-lists.ts';
import type { Step } from '../../core/steps/step.ts';
import { holdsHiddenSetting } from '../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, type JsonObject, once } from '../../core/values/value.ts';
import { DATA_ENDING } from '../files/data-files.ts';
import { isObjectPath, type PlanSource } from '../files/playbook-files.ts';
import { SHELL_PIPE } from '../files/read-bytes.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { readYaml } from '../yaml/read.ts';
import { positionOf, type SourceLocation } from '../yaml/tree.ts';
import { editableValues, holderOf, type InputDiff, inputEdits, nearestKeys, placeOfField } from './input-edits.ts';
import { labelEdits, ownLabel } from './key-labels.ts';
import { placeOfValue, type TracedEdit, traceEdit } from './node-edits.ts';
import { overrideOf } from './stack-overrides.ts';
import {
  type EditableFile,
  type EditedFile,
  type OtherStack,
  type Proposal,
  type Reader,
  Trial,
} from './verify-edits.ts';

export interface StepDifference extends InputDiff {
  readonly step: Step;
  /** The declared value was never applied, so it must stay. */
  readonly isPending: boolean;
  /** The value describes a file. An edit of the value alone would contradict that file. */
  readonly isOfFile?: boolean;
}

interface Verdict {
  /** The edited place, or else the place where the value is written. */
  readonly source: SourcePosition;
  readonly obstacle: EditObstacle | null;
  /** The other stacks that read the value. */
  readonly sharedWith: readonly string[];
  /** True if an override would have done, but the stack has no workload file that may take it. */
  readonly lacksOwnFile: boolean;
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
  /** The workload files of the stack's environment. */
  readonly environmentFiles?: readonly string[];
  /** The other stacks that read one of these files. */
  othersReading(paths: readonly string[]): Promise<OtherStacks>;
}

/** The edits for one difference, or the reason why there are none. */
interface Attempt {
  /** Where the value is written. Null if it is in no file. */
  readonly source: SourceLocation | null;
  readonly proposal: Proposal | EditObstacle;
  readonly traces: readonly TracedEdit[];
}

export async function acceptLiveValues<D extends StepDifference>(
  editing: Editing,
  differences: readonly D[],
): Promise<Acceptance<D>> {
  const files = editableFiles(editing.source, editing.cwd);
  const paths = new Set(files.map(({ path }) => path));
  const inputOf = once(editableValues);
  const holderKey = ({ step, path }: D) => JSON.stringify([step.address, holderOf(inputOf(step), path)]);
  const withNewMember = new Set(differences.filter(isNewMember).map(holderKey));
  // If a grant's `groupByEmail` has taken the place of its `userByEmail`, the removal alone would leave it no member.
  const isDisplaced = (one: D) => isRemovedMember(one) && !one.isPending && withNewMember.has(holderKey(one));
  const attempts = differences.map((difference) => {
    const attempt = attemptFor(difference, inputOf(difference.step), paths);
    return { difference, ...attempt, ...(isDisplaced(difference) && { proposal: 'not_written' as const }) };
  });
  const { trial, made, readers, homeless } = await prove(editing, files, attempts);
  const values = attempts.map((attempt): D & Verdict => {
    const { difference, proposal, source } = attempt;
    const [edit] = made.get(attempt)?.nodeEdits ?? [];
    const place = edit?.kind === 'override' ? edit.node : source;
    const { step, path } = difference;
    return {
      ...difference,
      source: place === null ? placeOfField(step, path, inputOf(step)) : positionOf(place),
      obstacle: edit !== undefined ? null : typeof proposal === 'string' ? proposal : 'shared',
      sharedWith: edit !== undefined || typeof proposal === 'string' ? [] : readers(proposal),
      lacksOwnFile: homeless.has(attempt),
    };
  });
  return { values, files: trial.filesWith([...made.values()]) };
}

/** Tries each edit in its place. If another stack reads that place, it tries an override for this stack or its environment. */
async function prove(editing: Editing, files: readonly EditableFile[], attempts: readonly Attempt[]) {
  const proposed = new Map(attempts.flatMap((one) => (typeof one.proposal === 'string' ? [] : [[one, one.proposal]])));
  const workloads = editing.source.workloads.flatMap(({ path }) => files.find((file) => file.path === path) ?? []);
  const touched = new Set([...[...proposed.values()].flatMap(filesOf), ...workloads.map(({ path }) => path)]);
  const { loaded = [], unloaded = [] } = proposed.size === 0 ? {} : await editing.othersReading([...touched]);
  const trial = new Trial(editing, loaded, files, editing.cwd);
  const refused = await trial.refusedAmong([...proposed.values()]);
  const readers = (proposal: Proposal) => [
    ...(refused.get(proposal) ?? []),
    ...unloaded.flatMap(({ name, files: read }) => (filesOf(proposal).some((path) => read.includes(path)) ? name : [])),
  ];
  const made = new Map([...proposed].filter(([, one]) => !refused.has(one) && readers(one).length === 0));

  const isReadBy = (stacks: readonly Pick<UnloadedStack, 'files'>[], { path }: EditableFile) =>
    stacks.some((other) => other.files.includes(path));
  const own = workloads.findLast((file) => !isReadBy([...loaded, ...unloaded], file));
  // The trial shows whether an override changes the environment's other stacks, so they must all load.
  const home =
    own ?? workloads.findLast((file) => editing.environmentFiles?.includes(file.path) && !isReadBy(unloaded, file));
  const shared = [...proposed].filter(([, proposal]) => readers(proposal).length > 0);
  const file = home ?? workloads.at(-1);
  const tree = file === undefined || shared.length === 0 ? null : readYaml(file.text, file.path, new Findings());
  const overrides = shared.flatMap(([attempt, proposal]) => {
    const nodeEdits = attempt.traces.flatMap(({ trace, edit }) => (tree && overrideOf(trace, edit, tree)) ?? []);
    return nodeEdits.length === proposal.nodeEdits.length ? { attempt, override: { ...proposal, nodeEdits } } : [];
  });
  const tried = home === undefined ? [] : overrides;
  const unproven = await trial.refusedAmong(
    tried.map(({ override }) => override),
    [...made.values()],
  );
  for (const { attempt, override } of tried) if (!unproven.has(override)) made.set(attempt, override);
  const homeless = overrides.flatMap(({ attempt }) => (own === undefined && !made.has(attempt) ? attempt : []));
  return { trial, made, readers, homeless: new Set(homeless) };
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

function attemptFor(difference: StepDifference, input: JsonObject, editable: ReadonlySet<string>): Attempt {
  const { step } = difference;
  const edits = [...(inputEdits(input, difference) ?? []), ...labelEdits(input, difference)];
  const labels = edits.flatMap((edit) => ownLabel(step, edit) ?? []);
  const traces = edits.flatMap((edit) => (ownLabel(step, edit) === null ? traceEdit(step, edit, editable) : []));
  const nodeEdits = [...traces.flatMap(({ nodeEdit }) => (typeof nodeEdit === 'string' ? [] : nodeEdit)), ...labels];
  const failed = traces.find(({ nodeEdit }) => typeof nodeEdit === 'string');
  const ofLabels = labels.every(({ node }) => editable.has(node.origin.file)) ? null : 'not_in_your_files';
  const obstacle = obstacleOfValue(difference) ?? (edits.length === 0 ? 'not_written' : (failed?.nodeEdit ?? ofLabels));
  const proposal = typeof obstacle === 'string' ? obstacle : { address: step.address, inputEdits: edits, nodeEdits };
  const named = failed ?? traces[0];
  return { source: named ? named.place : placeOfValue(step, nearestKeys(input, difference.path)), proposal, traces };
}

function obstacleOfValue({ desired, actual, isPending, isOfFile }: StepDifference): EditObstacle | null {
  if (holdsSecret(desired) || holdsSecret(actual) || hasHiddenLine(actual)) return 'secret';
  if (isPending) return 'pending';
  if (isOfFile || hasKeyMarks(actual)) return 'not_written';
  // A live text with braces would be read as a template.
  return JSON.stringify(actual).includes('{{') ? 'template' : null;
}

function holdsSecret(value: Json): boolean {
  if (typeof value === 'string') return holdsHiddenSetting(value) || mayBeCredential(value);
  return (Array.isArray(value) || isJsonObject(value)) && Object.values(value).some(holdsSecret);
}

/** The playbooks, their own modules, and their data and workload files. A package's files are not the caller's. */
export function editableFiles({ files, workloads }: PlanSource, cwd: string): readonly EditableFile[] {
  const modules = files.flatMap((playbook) =>
    Object.values(playbook.modules ?? {})
      .filter(({ home, path }) => home !== null && !isInPackage(path))
      .map(({ path, text, data }) => ({
        path: join(dirname(playbook.path), path),
        fullPath: resolve(dirname(playbook.fullPath), path),
        text,
        data,
      })),
  );
  const data = [...files, ...modules]
    .flatMap((file) => Object.values(file.data ?? {}).flat())
    .filter(({ path }) => DATA_ENDING.test(path) && !isInPackage(path));
  const withFullPath = (file: PlanSource['workloads'][number]) => ({ ...file, fullPath: resolve(cwd, file.path) });
  const all = [...files, ...workloads.map(withFullPath), ...modules, ...data.map(withFullPath)];
  const onDisk = all.flatMap(({ path, fullPath, text }) =>
    isObjectPath(path) || SHELL_PIPE.test(fullPath) ? [] : { path, fullPath, text },
  );
  return distinctBy(onDisk, ({ path }) => path);
}
