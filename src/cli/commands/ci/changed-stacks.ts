// `--changed-from`: a job plans and applies only the stacks that its pull request changes.
import { failure } from '../../../core/diagnostics.ts';
import {
  filesSelecting,
  type SelectionReason,
  type StackSelection,
  selectedForJob,
} from '../../../core/documents/stack-selection.ts';
import { sha256Hex } from '../../../core/values/value.ts';
import { SILENT_LISTENER } from '../../../library/caller.ts';
import { EXIT } from '../../../library/exit-codes.ts';
import { type Flags, flagWords, hasSeveralStacks } from '../../../library/flags.ts';
import { fromJobFolder, pipelineFileOf } from '../../../library/workspace/pipeline-file.ts';
import { code } from '../../../views/markdown/escape.ts';
import { count, escapeText } from '../../../views/text.ts';
import { listenForInterrupts } from '../../host/signals.ts';
import { withFlags } from './job-command.ts';
import type { Job } from './job-flags.ts';
import { runVerb, showResult, textOnly, type VerbResult } from './run-verb.ts';

/** The digest of a job that selects no stack. Posted comments have it, so it must not change. */
const EMPTY_DIGEST = sha256Hex('infra ci: no stack is selected');

/** GitHub refuses a comment of more than 65,536 characters, and the job adds further paragraphs. */
const COMMENT_ROOM = 63_500;
const MOST_REMOVED = 20;

/** The job with its `selection`, and with a command that names only the selected stacks. Throws DiagnosticError. */
export async function withSelection(job: Job): Promise<Job> {
  const { host, command } = job;
  const { flags, operands, mistake } = command;
  const { changedFrom: base, latest: tip } = flags;
  // `--latest` alone selects nothing: `apply` compares its live plan with that checkout.
  if (base === null) return job;
  if (mistake !== null) throw mistake.problem;
  const [other] = [...operands, ...flagWords(flags, 'sets', 'workloads')];
  if (other !== undefined) {
    const detail = `${other} can't be used with --changed-from, which takes each stack's playbooks and variables from infra.yaml.`;
    throw failure('USAGE', detail);
  }
  const { callMethod } = await import('../../../library/methods.ts');
  const selection = await callMethod(
    'ci',
    { ...flags, base, tip, pipelineFiles: pipelineFiles(host) },
    { host, listener: SILENT_LISTENER, listenForInterrupts: (awaitsSteps) => listenForInterrupts(host, awaitsSteps) },
  );
  for (const line of logLines(selection)) job.runner.say(line);
  const stacks = hasSeveralStacks(flags) ? selectedForJob(selection).map(({ name }) => name) : [];
  return { ...job, selection, command: withFlags(command, { all: false, environments: [], stacks }) };
}

/** A new release of infra, or other flags, may plan any stack differently. */
function pipelineFiles(host: Job['host']): readonly string[] {
  const tarball = host.env['INFRA_SOURCE'] || 'vendor/infra.tgz';
  const actions = ['infra', 'yc'].map((action) => `.github/actions/${action}/action.yml`);
  const atRoot = [tarball, ...actions].map((path) => fromJobFolder(host.cwd, path));
  return [pipelineFileOf(host) ?? [], tarball, atRoot].flat();
}

/** Runs the job's command with these further flags. If no stack is selected, it neither signs in nor reads the log or a cloud. */
export function runSelected(job: Job, verb: 'plan' | 'apply', flags: Partial<Flags>): Promise<VerbResult> {
  if (job.selection === undefined || selectedForJob(job.selection).length > 0)
    return runVerb(job, verb, withFlags(job.command, flags));
  job.runner.say(`Nothing to do: no stack of ${job.name} is changed.`);
  const markdown = `Nothing to do: no stack of ${code(job.name)} is changed.\n`;
  return showResult(job, { ...textOnly(markdown), code: EXIT.done, digest: EMPTY_DIGEST });
}

/** A job without stacks makes no plan whose digest could differ. Throws DiagnosticError (DIGEST_STALE). */
export function requireSameSelection({ selection }: Job, digest: string): void {
  if (selection === undefined) return;
  const selected = selectedForJob(selection);
  if ((selected.length === 0) !== (digest === EMPTY_DIGEST)) {
    const detail =
      selected.length === 0
        ? 'The reviewed plan has stacks, but this job finds none that the merge changes.'
        : `The reviewed plan has no stack, but this job finds that the merge changes ${count(selected.length, 'stack')}.`;
    const hint = 'check that each job has the right base in --changed-from, and open a new pull request';
    throw failure('DIGEST_STALE', `${detail} Nothing was applied.`, hint);
  }
}

/** The paragraphs that go above the plan's `markdown`. A list that does not fit beside it is cut. */
export function selectionNotices({ selection }: Job, markdown: string): readonly string[] {
  if (selection === undefined) return [];
  const warnings = [...removedLines(selection, code), ...movedLines(selection, code)].map((line) => `**${line}**`);
  let room = COMMENT_ROOM - markdown.length - warnings.join().length;
  const all = reasonLines(selection, code);
  const shown = all.filter(({ length }) => {
    room -= length + '\n- '.length;
    return room > 0;
  });
  const items = shown.length < all.length ? [...shown, "The job's log lists the others."] : shown;
  const list = items.length === 0 ? [] : [['Selected stacks:', ...items.map((item) => `- ${item}`)].join('\n')];
  return [...warnings, ...list, ...uncheckedLines(selection)];
}

function logLines(selection: StackSelection): readonly string[] {
  const selected = reasonLines(selection, escapeText).map((line) => `Selected ${line}`);
  return [
    ...removedLines(selection, escapeText),
    ...movedLines(selection, escapeText),
    ...selected,
    ...uncheckedLines(selection),
  ];
}

type Quote = (text: string) => string;

function removedLines({ removed }: StackSelection, quote: Quote): readonly string[] {
  if (removed.length === 0) return [];
  const names = removed.slice(0, MOST_REMOVED).map(quote).join(', ');
  const more = removed.length > MOST_REMOVED ? ` and ${removed.length - MOST_REMOVED} more` : '';
  const [noun, owner] = removed.length === 1 ? ['stack', 'it owns'] : ['stacks', 'they own'];
  return [`This change removes the ${noun} ${names}${more} from infra.yaml. Whatever ${owner} stays, unwatched.`];
}

/** No later merge would select the stack, so nothing would apply its new environment's variables. */
function movedLines(selection: StackSelection, quote: Quote): readonly string[] {
  const names = selectedForJob(selection).flatMap(({ name, isMoving }) => (isMoving ? name : []));
  if (names.length === 0) return [];
  const [stacks, files] = [names, filesSelecting(selection, names)].map((all) => all.map(quote).join(', '));
  return [
    `This merge does not apply the new environment's settings to ${stacks}. After it, open a pull request that touches ${files}.`,
  ];
}

function uncheckedLines({ stacks }: StackSelection): readonly string[] {
  const { length } = stacks.filter(({ isOfJob, reason }) => isOfJob && reason === null);
  return length === 0 ? [] : [`Not checked: ${count(length, 'unchanged stack')}.`];
}

/** Stacks with the same reason share a line. */
function reasonLines(selection: StackSelection, quote: Quote): readonly string[] {
  const byReason = Map.groupBy(selectedForJob(selection), ({ reason }) => reasonWords(reason, quote));
  return [...byReason].map(([words, stacks]) => `${stacks.map(({ name }) => quote(name)).join(', ')}: ${words}`);
}

function reasonWords(reason: SelectionReason, quote: Quote): string {
  switch (reason.kind) {
    case 'changed':
      return `${quote(reason.path)} has changed`;
    case 'added':
      return `${quote(reason.path)} is added`;
    case 'removed':
      return `${quote(reason.path)} is no longer read`;
    case 'settings':
    case 'removed_stack':
      return `settings in ${quote(reason.path)} have changed`;
    case 'new_stack':
      return `new in ${quote(reason.path)}`;
    case 'needs':
      return `the needed stack ${quote(reason.stack)} is selected`;
    case 'first_reader':
      return `${quote(reason.stack)} is the first stack that needs it`;
    case 'fails':
      return 'failed to load offline';
    case 'base_fails':
      return 'failed to load in the base';
    case 'files_unknown':
      return "may read further files, depending on another stack's outputs";
  }
}
