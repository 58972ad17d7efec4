// With environments, a job reads the published outputs of stacks that an earlier job applies. Its plan has the values
// from before the merge, so the plan job asks whether the merge changes one.
import { isError } from '../../../core/diagnostics.ts';
import type { OutputChange } from '../../../core/documents/plan.ts';
import { type Flags, flagsFrom, hasSeveralStacks, LOG_FLAGS } from '../../../library/flags.ts';
import { type Configuration, readConfiguration } from '../../../library/workspace/configuration.ts';
import { selectedNames } from '../../../library/workspace/selected-stack-names.ts';
import { allNeedsOf } from '../../../playbook/config/stacks.ts';
import type { JobCommand } from './job-command.ts';
import type { Job } from './job-flags.ts';
import { runUnshown, type VerbResult } from './run-verb.ts';

export interface EarlierChange {
  /** A paragraph for the comment. */
  readonly warning: string;
  /** The plan has failed only for want of outputs that the merge publishes. */
  readonly explainsFailure: boolean;
}

/** Null if the merge changes no output that the plan has read. */
export async function earlierChange(
  job: Job,
  { digest, diagnostics, report }: VerbResult,
): Promise<EarlierChange | null> {
  const errors = diagnostics.filter(isError);
  const isUnpublished = errors.length > 0 && errors.every(({ code }) => code === 'OUTPUT_NOT_PUBLISHED');
  const read = report?.outputs_read ?? [];
  if (!isUnpublished && (digest === null || read.length === 0)) return null;
  const { flags } = job.command;
  const config = await readConfiguration({ host: job.host, flags });
  // No job applies a stack that is not selected.
  const unselected = new Set(job.selection?.stacks.flatMap(({ name, reason }) => (reason === null ? name : [])));
  const others = neededElsewhere(flags, config).filter((stack) => !unselected.has(stack));
  if (others.length === 0) return null;

  job.runner.say(
    `Planning ${others.join(', ')} too, to see whether the merge changes an output that ${job.name} reads.`,
  );
  const earlier = await runUnshown(job, 'plan', quietPlan(others, flags));
  if (earlier.digest === null) {
    const warning = `**Not checked:** whether the merge changes an output of ${quoted(others)}. That plan failed.`;
    return { warning, explainsFailure: false };
  }
  const isRead = ({ stack, name, change }: OutputChange) =>
    isUnpublished
      ? change === 'publish'
      : read.some((one) => one.stack === stack && (one.name === null || one.name === name));
  // Any output of a deferred stack may change.
  const deferred = earlier.report?.deferred?.filter(
    ({ stack }) => isUnpublished || read.some((one) => one.stack === stack),
  );
  const changed = [...(earlier.report?.output_changes?.filter(isRead) ?? []), ...(deferred ?? [])]
    .map(({ stack }) => stack)
    .filter((stack) => others.includes(stack));
  if (changed.length === 0) return null;
  const stacks = quoted([...new Set(changed)]);
  const warning = [
    `**\`${job.name}\` needs another plan.** It reads an output of ${stacks} that an earlier job changes, and this plan does not have the new value.`,
    'Its apply job refuses a plan that has changed. Once the earlier job has run, open another pull request.',
  ].join(' ');
  return { warning, explainsFailure: isUnpublished };
}

/** The stacks that the job's own need, and that it does not plan. Without environments, `init` gives all of them one job. */
function neededElsewhere(flags: Flags, config: Configuration): readonly string[] {
  const { project, selected } = config;
  if (project === null || project.environments.size === 0) return [];
  const own = hasSeveralStacks(flags) ? selectedNames(flags, config) : [selected?.name ?? ''];
  const needed = new Set(own.flatMap((stack) => [...allNeedsOf(project.stacks, stack)]));
  return [...needed].filter((stack) => !own.includes(stack)).sort();
}

/** The flags that lead to the same cloud, log and configuration. */
const ACCESS_FLAGS: ReadonlySet<keyof Flags> = new Set([
  ...LOG_FLAGS,
  'config',
  'rulesFrom',
  'emulator',
  'impersonate',
  'yc',
  'allowEndpoints',
  'allowPaths',
  'parallelism',
] as const);

function quietPlan(stacks: readonly string[], own: Flags): JobCommand {
  const access = flagsFrom((name) => (ACCESS_FLAGS.has(name) ? own[name] : undefined));
  return { operands: [], flags: { ...access, stacks, save: false, quiet: true }, repeats: [], mistake: null };
}

function quoted(stacks: readonly string[]): string {
  return stacks.map((stack) => `\`${stack}\``).join(', ');
}
