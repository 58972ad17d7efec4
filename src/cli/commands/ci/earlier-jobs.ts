// With environments, a job reads the published outputs of stacks that an earlier job applies. Its plan has the values
// from before the merge, so the plan job asks whether the merge changes one.
import { type JsonObject, listAt, objectOf, textAt } from '../../../core/values/value.ts';
import { type Flags, flagWords, hasSeveralStacks } from '../../../library/flags.ts';
import { type Configuration, readConfiguration } from '../../../library/workspace/configuration.ts';
import { selectedNames } from '../../../library/workspace/selected-stack-names.ts';
import { allNeedsOf } from '../../../playbook/config/stacks.ts';
import { flagsOfCommand, type Job } from './job-flags.ts';
import { runUnshown, type VerbResult } from './run-verb.ts';

export interface EarlierChange {
  /** A paragraph for the comment. */
  readonly warning: string;
  /** The plan has failed only for want of outputs that the merge publishes. */
  readonly explainsFailure: boolean;
}

/** Null if the merge changes no output that the plan has read. */
export async function earlierChange(job: Job, { digest, json }: VerbResult): Promise<EarlierChange | null> {
  const errors = entriesAt(json, 'diagnostics').filter(({ severity }) => severity === 'error');
  const isUnpublished = errors.length > 0 && errors.every((one) => one['code'] === 'OUTPUT_NOT_PUBLISHED');
  const read = entriesAt(json, 'outputs_read');
  if (!isUnpublished && (digest === null || read.length === 0)) return null;
  const flags = flagsOfCommand(job);
  const config = await readConfiguration({ host: job.host, flags });
  // No job applies a stack that is not selected.
  const unselected = new Set(job.selection?.stacks.flatMap(({ name, reason }) => (reason === null ? name : [])));
  const others = neededElsewhere(flags, config).filter((stack) => !unselected.has(stack));
  if (others.length === 0) return null;

  job.runner.say(
    `Planning ${others.join(', ')} too, to see whether the merge changes an output that ${job.name} reads.`,
  );
  const earlier = await runUnshown(job, 'plan', [
    '--no-save',
    '--quiet',
    '--stacks',
    others.join(),
    ...accessWords(flags),
  ]);
  if (earlier.digest === null) {
    const warning = `**Not checked:** whether the merge changes an output of ${quoted(others)}. That plan failed.`;
    return { warning, explainsFailure: false };
  }
  const isRead = ({ stack, name, change }: JsonObject) =>
    isUnpublished
      ? change === undefined || change === 'publish'
      : read.some(
          (one) => one['stack'] === stack && (name === undefined || one['name'] === null || one['name'] === name),
        );
  // Any output of a deferred stack may change.
  const changed = [...entriesAt(earlier.json, 'output_changes'), ...entriesAt(earlier.json, 'deferred')].filter(
    (one) => others.includes(textAt(one, 'stack')) && isRead(one),
  );
  if (changed.length === 0) return null;
  const stacks = quoted([...new Set(changed.map((one) => textAt(one, 'stack')))]);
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

/** The flags that lead to the same cloud, log and configuration. `flagWords` would leave a log's password out. */
function accessWords(flags: Flags): readonly string[] {
  return [
    ...flagWords(flags, 'config', 'rulesFrom', 'emulator', 'skipInvalid', 'impersonate', 'yc'),
    ...flagWords(flags, 'allowEndpoints', 'allowPaths', 'parallelism'),
    ...(flags.eventlog === null ? [] : ['--eventlog', flags.eventlog]),
    ...flags.readEventlogs.flatMap((url) => ['--read-eventlog', url]),
  ];
}

function entriesAt(json: JsonObject, key: string): readonly JsonObject[] {
  return listAt(json, key).map(objectOf);
}

function quoted(stacks: readonly string[]): string {
  return stacks.map((stack) => `\`${stack}\``).join(', ');
}
