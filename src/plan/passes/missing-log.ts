// A fresh clone has the playbooks, but no local log. Its plan finds each resource as declared, so a raised `revision`
// or a removed step would do nothing in silence.

import { advice, infra, PLAYBOOK, sentence } from '../../core/command-hints.ts';
import { diagnostic, resourceList, shortList } from '../../core/diagnostics.ts';
import { claimsOn, stackName } from '../../core/log/fold.ts';
import { displayObject } from '../../core/values/value.ts';
import type { LogState, OpenIntent } from '../../eventlog/event-log.ts';
import { entriesOfStep } from '../facts/log-entries.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { StepRun } from '../step-run.ts';

/** Warns once of all the stacks that the log has nothing of, although resources of their steps exist. */
export function warnOfMissingLog({ context, own, diagnostics }: PlanDraft): void {
  if (!isConverging(context.prepared)) return;
  const unlogged = own.filter((run) => ensuresExisting(run) && !isInLog(run) && !existsBeforeFirstRun(run));
  if (unlogged.length === 0) return;
  const logged = stacksInLog(context.ownership.model, context.openIntents.values(), context.stackRows);
  const found = unlogged.filter(({ stack }) => !logged.has(stack));
  const [first] = found;
  if (first === undefined) return;

  const stacks = [...new Set(found.map(({ stack }) => stack))];
  const named = stacks.length > 1 ? `the stacks ${shortList(stacks)}` : `stack ${first.stack}`;
  const urns = [...new Set(found.flatMap(({ urn }) => urn ?? []))];
  const detail = sentence`The log has nothing of ${stacks.length === 1 && first.item.stack === null ? 'this playbook' : named}, but the cloud already has ${resourceList(urns)}. Without the log, infra can't rotate a secret or key, and can't revoke or delete what you removed from the playbook.`;
  // An apply records the resources as found, and the command must still work after it.
  const adopt = infra(
    'adopt',
    ...(context.prepared.options.stacks ? ['--stack', first.stack] : [PLAYBOOK]),
    '--include-found',
  );
  const hint = advice`Find the log of the earlier applies, and name it with --eventlog. If it is lost, or this is the first run, adopt the resources${stacks.length > 1 ? ' of each stack' : ''}. The log can't tell your resources from older ones, so --exclude those: ${adopt}`;
  diagnostics.push(diagnostic('STACK_NOT_IN_LOG', detail, { hint }));
}

function ensuresExisting({ kind, live }: StepRun): boolean {
  return kind === 'ensure' && live !== null && live.softDeleted === undefined;
}

/** Whether the log has the step's resource under any stack, also one that has given it up, or as a new container's part. */
function isInLog(run: StepRun): boolean {
  if (run.isUnwrittenPart) return true;
  return run.owned !== undefined || entriesOfStep(run).length > 0 || run.ownership.model.tombstones.has(run.urn ?? '');
}

/** Whether a new stack commonly finds such a resource: its project or folder, an API, or a permanent setting. */
function existsBeforeFirstRun({ item: { catalogue, spec }, urn, desired }: StepRun): boolean {
  const { isProjectOrFolder, isProjectWide, isSettingOfParent } = catalogue.traitsOf(spec.resourceType);
  if (isProjectOrFolder || isProjectWide || isSettingOfParent) return true;
  const placed = { ...spec, urn: urn ?? '', lastDesired: displayObject(desired) };
  // A singleton is a built-in part whatever the container, so the resource can stand in for that.
  return catalogue.deletion.isBuiltInPart(placed, placed);
}

export function stacksInLog(
  model: LogState['model'],
  openIntents: Iterable<OpenIntent>,
  stackRows: LogState['stackRows'],
): ReadonlySet<string> {
  const owned = [...model.owned.values()];
  const intents = [...openIntents].map(({ intent }) => intent);
  const rows = [
    ...owned.flatMap(claimsOn),
    ...model.tombstones.values(),
    ...intents,
    ...stackRows.filter(({ type }) => type !== 'stack.leftovers'),
  ];
  return new Set([
    ...rows.map(({ stack }) => stackName(stack)),
    ...owned.flatMap(({ sharing }) => sharing?.former ?? []),
  ]);
}
