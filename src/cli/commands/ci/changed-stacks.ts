// `--changed-from` and `--latest`: a job plans and applies only the stacks that its pull request changes.
import { Command } from 'commander';
import { failure } from '../../../core/diagnostics.ts';
import {
  type ComparedStack,
  type SelectionReason,
  type StackSelection,
  selectedForJob,
} from '../../../core/documents/stack-selection.ts';
import { type EnvVars, sha256Hex } from '../../../core/values/value.ts';
import { SILENT_LISTENER } from '../../../library/caller.ts';
import { EXIT } from '../../../library/exit-codes.ts';
import { type FlagList, flagWords, hasSeveralStacks, STACKS_FLAGS } from '../../../library/flags.ts';
import { code } from '../../../views/markdown/escape.ts';
import { count, escapeText } from '../../../views/text.ts';
import { listenForInterrupts } from '../../host/signals.ts';
import { addFlags, readFlags } from '../../parse-flags.ts';
import { hasFlag, type Job } from './job-flags.ts';
import { runVerb, showResult, type VerbResult } from './run-verb.ts';

/** The digest of a job that selects no stack. The plan job and the apply job may be of different releases. */
const EMPTY_DIGEST = sha256Hex('infra ci: no stack is selected');

const SELECTION_FLAGS = ['changedFrom', 'latest'] as const;
/** A comment has a size limit, and the plan needs most of it. */
const MOST_LISTED = 50;

/** The job with its `selection`, and with words that name only the selected stacks. Throws DiagnosticError. */
export async function withSelection(job: Job, verb: 'plan' | 'apply'): Promise<Job> {
  const { host, words } = job;
  if (!hasFlag(words, '--changed-from') && !hasFlag(words, '--latest')) return job;
  const { callMethod } = await import('../../../library/methods.ts');
  const { command } = await (verb === 'plan' ? import('../plan.ts') : import('../apply.ts'));
  const { flags, rest } = parse(words, [...command.flags, ...SELECTION_FLAGS]);
  const { changedFrom: base, latest: tip } = flags;
  if (base === null) throw failure('USAGE', '--latest needs --changed-from.');
  const [other] = [...rest, ...flagWords(flags, 'sets', 'workloads')];
  if (other !== undefined) {
    const detail = `${other} can't be used with --changed-from, which takes each stack's playbooks and variables from infra.yaml.`;
    throw failure('USAGE', detail);
  }
  const selection = await callMethod(
    'ci',
    { ...flags, base, tip, pipelineFiles: pipelineFiles(host.env) },
    { host, listener: SILENT_LISTENER, listenForInterrupts: (awaitsSteps) => listenForInterrupts(host, awaitsSteps) },
  );
  for (const line of logLines(selection)) job.runner.say(line);
  const names = selectedForJob(selection).map(({ name }) => name);
  const stacks = hasSeveralStacks(flags) ? ['--stacks', names.join()] : [];
  return { ...job, selection, words: [...parse(words, [...SELECTION_FLAGS, ...STACKS_FLAGS]).rest, ...stacks] };
}

function parse(words: readonly string[], known: FlagList) {
  const parser = new Command().configureOutput({ outputError: () => undefined }).exitOverride(({ message }) => {
    throw failure('USAGE', message.replace(/^error: /, ''));
  });
  addFlags(parser, known);
  const { operands, unknown } = parser.parseOptions([...words]);
  return { flags: readFlags(parser), rest: [...operands, ...unknown] };
}

/** A new release of infra, or other flags, may plan any stack differently. */
function pipelineFiles(env: EnvVars): readonly string[] {
  const workflow = /\.github\/workflows\/[^@]+/.exec(env['GITHUB_WORKFLOW_REF'] ?? '')?.[0];
  return [
    env['INFRA_PIPELINE'] || workflow || env['CI_CONFIG_PATH'] || [],
    env['INFRA_SOURCE'] || 'vendor/infra.tgz',
    ['infra', 'yc'].map((action) => `.github/actions/${action}/action.yml`),
  ].flat();
}

/** Runs the command with the job's words. If no stack is selected, it neither signs in nor reads the log or a cloud. */
export function runSelected(job: Job, verb: 'plan' | 'apply', words: readonly string[]): Promise<VerbResult> {
  if (job.selection === undefined || selectedForJob(job.selection).length > 0)
    return runVerb(job, verb, [...words, ...job.words]);
  job.runner.say(`Nothing to do: no stack of ${job.name} is changed.`);
  const markdown = `Nothing to do: no stack of ${code(job.name)} is changed.\n`;
  return showResult(job, { code: EXIT.done, markdown, json: {}, digest: EMPTY_DIGEST });
}

/** The apply job's checks, before it signs in. Throws DiagnosticError (DIGEST_STALE). */
export function requireAppliable({ selection }: Job, digest: string): void {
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
  for (const { name, atTip } of selected) {
    if (atTip === null) continue;
    if (atTip.kind === 'tip_fails') {
      const detail = `The stack ${name} does not load in the checkout of --latest, so a later merge may have reverted this one.`;
      throw failure(
        'DIGEST_STALE',
        `${detail} Nothing was applied.`,
        'build its files in that checkout too, or fix the stack in a new pull request',
      );
    }
    const detail = `A later merge has changed ${atTip.path} for the stack ${name}, so this job is out of date. Nothing was applied.`;
    const left = selected.flatMap((one) => (one.isCoveredLater ? [] : one.name));
    const hint = `approve the later merge's job${left.length === 0 ? '' : `, and open a new pull request for ${left.join(', ')}`}`;
    throw failure('DIGEST_STALE', detail, hint);
  }
}

/** The paragraphs that go above the plan. */
export function selectionNotices({ selection }: Job): readonly string[] {
  if (selection === undefined) return [];
  const selected = selectedForJob(selection);
  const lines = selected.slice(0, MOST_LISTED).map((stack) => `- ${stackLine(stack, code)}`);
  if (selected.length > MOST_LISTED) lines.push(`- ${selected.length - MOST_LISTED} more, which the job's log lists`);
  return [
    ...selection.removed.map((stack) => `**${removedLine(stack, code)}**`),
    ...(selected.length === 0 ? [] : [`Selected stacks:\n${lines.join('\n')}`]),
    ...uncheckedLine(selection),
  ];
}

function logLines(selection: StackSelection): readonly string[] {
  return [
    ...selection.removed.map((stack) => removedLine(stack, escapeText)),
    ...selectedForJob(selection).map((stack) => `Selected ${stackLine(stack, escapeText)}`),
    ...uncheckedLine(selection),
  ];
}

type Quote = (text: string) => string;

function removedLine(stack: string, quote: Quote): string {
  return `The stack ${quote(stack)} leaves infra.yaml. Whatever it owns stays, and no job watches it.`;
}

function uncheckedLine({ stacks }: StackSelection): readonly string[] {
  const { length } = stacks.filter(({ isOfJob, reason }) => isOfJob && reason === null);
  return length === 0 ? [] : [`Not checked: ${count(length, 'unchanged stack')}.`];
}

function stackLine({ name, reason }: ComparedStack, quote: Quote): string {
  return `${quote(name)}: ${reason === null ? '' : reasonWords(reason, quote)}`;
}

function reasonWords(reason: SelectionReason, quote: Quote): string {
  switch (reason.kind) {
    case 'changed':
      return `${quote(reason.path)} has changed`;
    case 'added':
      return `it now reads ${quote(reason.path)}`;
    case 'removed':
      return `it no longer reads ${quote(reason.path)}`;
    case 'settings':
    case 'removed_stack':
      return `its settings in ${quote(reason.path)} have changed`;
    case 'new_stack':
      return 'it is new';
    case 'needs':
      return `it needs ${quote(reason.stack)}`;
    case 'fails':
      return 'it does not load offline';
    case 'base_fails':
      return 'it does not load in the base';
    case 'files_unknown':
      return "another stack's outputs decide which files it reads";
  }
}
