import type { Change } from '../../../core/changes/change.ts';
import { blockedFailure, type Diagnostic, DiagnosticError, diagnostic, failure } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { displayObject, type JsonObject, omit, type ValueObject } from '../../../core/values/value.ts';
import type { WriteResult } from '../../write-records.ts';
import { changesBy, fieldKey } from '../define-kind.ts';
import { unsendableLabels } from '../inputs/labels.ts';
import type { KindDefinition, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { mayManage } from '../ownership-labels.ts';
import { compare, spelledAsDeclared, undeclaredOf } from '../read/compare.ts';
import { versionMemory } from '../read/hidden-variables.ts';
import { readinessOf } from '../read/readiness.ts';
import { specOf } from '../read/spec.ts';
import { resourceOf } from '../step-results.ts';
import { completionWords, setAfterCreate, updateWords } from '../yc/commands.ts';
import { readWhole, readWritten } from '../yc/reads.ts';
import { isAboutRule, isSameCommand } from '../yc/rule-commands.ts';
import type { PrivateFile } from './private-files.ts';
import type { YcWrite } from './write.ts';

const UNREADABLE = 'yc reported success, but the resource cannot be read now.';

/** The parts of an update in which a kind may differ. Its hook `update` passes them to `updateFrom`. */
export interface UpdateParts {
  /** Adds what takes a further read to each response and read. */
  amend(live: Live): Promise<Live>;
  /** The compared fields that no read shows. */
  unshownFields(live: Live): JsonObject;
  /** The fields that the earlier commands change on the way to this one. */
  movedBefore(next: Words): readonly string[];
  /** Sends one command, and gives the resource after it. */
  send(words: Words, id: string): Promise<Live>;
  aroundCommands(commands: readonly Words[], sendThem: () => Promise<Live>): Promise<Live>;
}

function usualParts(write: YcWrite): UpdateParts {
  return {
    amend: async (live) => live,
    unshownFields: () => ({}),
    movedBefore: () => [],
    send: (words, id) => sendOne(write, words, id),
    aroundCommands: (_, sendThem) => sendThem(),
  };
}

export async function update(write: YcWrite): Promise<WriteResult> {
  const parts = usualParts(write);
  return await updateFrom(write, await readBeforeUpdate(write, parts.amend), parts);
}

function planOf({ operation: { id, observation: planned } }: YcWrite) {
  if (id === null || planned == null) throw blockedFailure('unknown_value', 'The id of the resource is not known.');
  return { id, planned };
}

/** Reads the resource once it is idle. Throws unless it is still ours. */
export async function readBeforeUpdate(write: YcWrite, amend: UpdateParts['amend']): Promise<Live> {
  const { yc, definition } = write;
  const { id, planned } = planOf(write);
  const read = () => readWhole(yc, definition, id).then(amend);
  const mayBeBusy = definition.requests.isSlow || planned.restart === 'interrupted';
  const live = await (mayBeBusy ? write.whenIdle(read) : read());
  if (mayManage(live, write.operation.declaration)) return live;
  throw failure('NOT_OURS', `The ${definition.kind} ${id} has labels of another owner by now; nothing was changed.`);
}

/** Sends the planned commands in order, checks each response against the plan, and confirms the result by a read. */
export async function updateFrom(write: YcWrite, before: Live, parts: UpdateParts): Promise<WriteResult> {
  const { yc, definition, operation } = write;
  const { id, planned } = planOf(write);
  const desired = sentValues(write, planned);
  const seen = (live: Live) =>
    asPlanRead(write, planned, { ...live, fields: { ...parts.unshownFields(live), ...live.fields } });
  write.checkPlan(seen(before));

  // A resource that somebody has stopped since the plan stays stopped.
  const restarts = planned.restart === 'interrupted' || (planned.restart === 'needed' && before.status === 'RUNNING');
  const commandsFrom = (live: Live) => {
    const now = seen(live).change;
    const compared = { actual: withPlannedFields(planned.change, now), before: now.before };
    const partlyDeclared = definition.fields.filter((field) => field.comparesDeclaredKeys).map(fieldKey);
    const wholeMaps = Object.entries(live.fields).filter(([key]) => partlyDeclared.includes(key));
    const otherSettings = { ...Object.fromEntries(wholeMaps), ...live.watchedSettings, ...live.otherSettings };
    return updateWords(operation.declaration, desired, { ...live, ...compared, otherSettings, restarts });
  };
  const commands = commandsFrom(before);
  if (commands.length === 0 && !write.isResumed)
    return { kind: 'noop', id, resource: resourceOf(before), readiness: readinessOf(before) };

  const checkBetween = async (live: Live, next: Words) => {
    try {
      write.checkPlan(seen(live), {
        // A subnet loses its route table before it gets another one. A rule is added before it is described.
        hasMoved: ({ field, actual }) =>
          parts.movedBefore(next).includes(field) ||
          (field in planned.change.diff && (actual === '' || (field === 'rules' && isAboutRule(next)))),
      });
    } catch (error) {
      const start = restarts && live.status !== 'RUNNING' ? commandsFrom(live).find(isStart) : undefined;
      if (start !== undefined) await parts.send(start, id);
      throw error;
    }
  };
  const answered = await parts.aroundCommands(commands, () =>
    sendAll(write, parts, before, commandsFrom, checkBetween),
  );
  const after = definition.answersWithResource
    ? await write.confirm(readWritten(yc, definition, id).then(parts.amend), UNREADABLE)
    : answered;
  const differing = Object.keys(seen(after).change.diff);
  const unchanged = differing.filter((field) => isPlanned(planned.change, field));
  if (unchanged.length > 0) throw write.uncertain(`a read does not show the change of ${unchanged.join(', ')} yet.`);
  const fields = definition.acl?.acceptedFields(after, operation.desired, planned.change.diff) ?? after.fields;
  return {
    kind: 'done',
    id,
    resource: resourceOf(after),
    memory: versionMemory(after, desired),
    readiness: readinessOf(after),
    warnings: notKept(differing.filter((field) => resentWith(definition, planned.change).includes(field))),
    undeclared: undeclaredOf({ ...after, fields }),
  };
}

/** The fields that an update sends although they may not change. */
function resentWith(definition: KindDefinition, { diff }: Change): readonly string[] {
  const deploys = changesBy(definition, 'deploy', Object.keys(diff));
  return definition.fields.filter(({ change, isResent }) => isResent || (deploys && change === 'deploy')).map(fieldKey);
}

/** For a write that has succeeded, although `yc` or the cloud has understood these fields otherwise. */
export function notKept(fields: readonly string[]): readonly Diagnostic[] {
  const detail = `yc accepted the command, but a read shows another value for ${fields.join(', ')}.`;
  const hint = 'Plan again to see the live value.';
  return fields.length === 0 ? [] : [diagnostic('VALUE_NOT_KEPT', detail, { severity: 'warning', hint })];
}

function sentValues({ definition, operation: { desired } }: YcWrite, { change }: PresentObservation): ValueObject {
  return definition.acl?.withPlanned(desired, change.diff) ?? desired;
}

/** Compares a new read with the step, as the plan compared its own. */
function asPlanRead(write: YcWrite, planned: PresentObservation, live: Live): PresentObservation {
  const { definition, operation } = write;
  const { declaration } = operation;
  const desired = sentValues(write, planned);
  // The values that the plan has shown are not secret. If the plan found the hidden inputs unchanged, they still are.
  const labels = planned.change.normalized['labels'] ?? {};
  const recorded = { ...displayObject(desired), ...omit(planned.actual, definition.hidden), labels };
  const isPlanned = specOf(planned.change.after) === specOf(desired);
  const target = { declaration, desired, recorded, isPlanned, interrupted: null };
  const { restart: _planned, ...resource } = planned;
  return { ...resource, ...compare(live, target) };
}

/** `infra-spec` is derived from the other fields, so the plan could not compare it while one of them was unknown. */
function isPlanned({ diff }: Change, field: string): boolean {
  return field in diff || field === 'labels';
}

/** The live fields, with the declared value for each that is outside the planned diff, so that no command sends it. */
function withPlannedFields(planned: Change, now: Change): JsonObject {
  const others = Object.entries(now.diff).filter(([field]) => !isPlanned(planned, field));
  return { ...now.normalized, ...Object.fromEntries(others.map(([field, { desired }]) => [field, desired])) };
}

/** Sets the fields of a new resource that `create` has no flags for, such as a container's revision. */
export async function complete(write: YcWrite, created: Live): Promise<Live> {
  const { yc, definition, operation } = write;
  if (setAfterCreate(definition, operation.desired).length === 0) return created;
  const desired = displayObject(operation.desired);
  const before = await write.whenIdle(() => readWhole(yc, definition, created.id));
  return await sendAll(write, usualParts(write), before, (live) =>
    completionWords(operation.declaration, desired, live.id, spelledAsDeclared(live, desired), live.rules),
  );
}

/**
 * A response that does not confirm its command stops the update before it writes `infra-spec`. `checkBetween` can stop
 * it too, by throwing.
 */
async function sendAll(
  write: YcWrite,
  { send, amend }: UpdateParts,
  before: Live,
  commandsFrom: (live: Live) => readonly Words[],
  checkBetween?: (live: Live, next: Words) => Promise<void>,
): Promise<Live> {
  const commands = commandsFrom(before);
  let live = before;
  for (const [index, planned] of commands.entries()) {
    if (index > 0) await checkBetween?.(live, planned);
    const sent = refreshed(planned, index === commands.length - 1, commandsFrom(live)) ?? planned;
    const unsendable = setsLabels(sent) ? unsendableLabels(live.labels, write.operation.desired) : [];
    if (unsendable.length > 0) throw new DiagnosticError(unsendable);
    const answer = await send(sent, before.id);
    live = await write.confirm(amend(answer), UNREADABLE);
    const [remaining, later] = [commandsFrom(live), commands.slice(index + 1)];
    const isExpected = (words: Words) => later.some((one) => isSameCommand(one, words));
    if (remaining.length > later.length || remaining.some((words) => repeats(words, sent) && !isExpected(words)))
      throw write.uncertain(
        'the response does not show the requested change (INVALID_RESPONSE).',
        null,
        write.definition.acl?.ifUnchanged(sent) ?? '',
      );
  }
  return live;
}

/** The command's counterpart among those that are needed `now`, if it depends on the latest read. */
function refreshed(planned: Words, isLast: boolean, now: readonly Words[]): Words | undefined {
  if (isAboutRule(planned)) return now.find((words) => isSameCommand(words, planned));
  // Some kinds take all labels at once, so the last command carries other people's labels as they are now.
  return isLast && setsLabels(planned) ? now.findLast(setsLabels) : undefined;
}

export async function sendOne(write: YcWrite, words: Words, id: string): Promise<Live> {
  if (!write.definition.answersWithResource || isAboutRule(words)) return await sendAndRead(write, words, id);
  const answer = await write.sendForResource(words, 'an update');
  if (answer.id !== id) throw write.uncertain('the response is about another resource (SCOPE_MISMATCH).');
  return answer;
}

/** For a command whose response may be no resource. */
export async function sendAndRead(write: YcWrite, words: Words, id: string, file?: PrivateFile): Promise<Live> {
  await write.send(words, undefined, file);
  return await write.confirm(readWritten(write.yc, write.definition, id), UNREADABLE);
}

function setsLabels(words: Words): boolean {
  // A node's or snapshot's labels and a version's tags have the same flags.
  const isOfPart = words.some((word) => /-(node|snapshot)-labels$/.test(word) || word === '--function-id');
  return !isOfPart && (words.includes('--labels') || words.includes('--tags'));
}

function isStart(words: Words): boolean {
  return words[words.indexOf('--id') - 1] === 'start';
}

/** Whether `words` repeats all or part of the sent command. Two commands for fields do so if they have one verb. */
function repeats(words: Words, sent: Words): boolean {
  const verbOf = (command: Words) =>
    command
      .slice(
        0,
        command.findIndex((word) => word.startsWith('--')),
      )
      .join(' ');
  return setsLabels(words) || setsLabels(sent) ? words.join(' ') === sent.join(' ') : verbOf(words) === verbOf(sent);
}
