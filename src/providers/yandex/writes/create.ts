import { type Code, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { isMap, textAt } from '../../../core/value.ts';
import type { WriteResult } from '../../lifecycle-provider.ts';
import { find } from '../find.ts';
import type { Dependency, Labels, Live } from '../kind.ts';
import { sendsUserData } from '../kinds/instance.ts';
import { hasLabels, NONCE_LABEL, ownershipLabels, SPEC_LABEL, standingOf } from '../ownership.ts';
import { resourceOf, specOf } from '../spec.ts';
import { privateCopy, userDataOf } from '../user-data/file.ts';
import { sharedReads, type YcClient } from '../yc/client.ts';
import { createWords } from '../yc/commands.ts';
import { failureDiagnostic } from '../yc/errors.ts';
import { afterFailure, dispatch, failed, lost, refuse, type Task, unusableAnswer, type Writing } from './task.ts';

/** Re-reads the dependencies and the name, then sends at most one create command. */
export async function create(task: Task, writing: Writing): Promise<WriteResult> {
  const { options, address } = task.operation.declaration;
  if (!sendsUserData(task.desired)) return createWith(task, writing, null);
  const data = await userDataOf({ desired: task.desired, options, address }, writing.place);
  if (data.kind === 'refused') return refuse(task, data.problem.code, data.problem.detail, data.problem.hint);
  const copy = await privateCopy(data.content, writing.place);
  if (copy === null) return refuse(task, 'UNSAFE_PATH', 'No private copy of the user data could be made.');
  let isRemoved = false;
  try {
    const result = await createWith(task, writing, copy.path);
    isRemoved = await copy.remove();
    return isRemoved ? result : withWarning(result, 'The private copy of the user data could not be removed.');
  } finally {
    if (!isRemoved) await copy.remove();
  }
}

function withWarning(result: WriteResult, problem: string): WriteResult {
  if (result.kind !== 'done') return result;
  const warning = diagnostic('UNSAFE_PATH', problem, { severity: 'warning' });
  return { ...result, warnings: [...result.warnings, warning] };
}

async function createWith(task: Task, writing: Writing, userDataPath: string | null): Promise<WriteResult> {
  const { operation, definition, desired, owner } = task;
  const dependencies = await checkDependencies(task, writing.client);
  if (dependencies.kind === 'unusable') return failed(task, dependencies.why);
  const wanted = { definition, declaration: operation.declaration, desired, recordedId: null };
  const found = await find(wanted, sharedReads(writing.client));
  if (found.kind === 'unclear') return failed(task, found.why);
  if (found.kind === 'found') return alreadyThere(task, found.live);
  const labels = { ...ownershipLabels(owner), [SPEC_LABEL]: specOf(desired), [NONCE_LABEL]: operation.nonce };
  const words = createWords(definition, desired, labels, { publicAddress: dependencies.publicAddress, userDataPath });
  const sent = await dispatch(writing, task, words);
  if (sent.kind === 'failed') return afterFailure(task, sent, null);
  if (sent.live === null)
    return lost(task, unusableAnswer(sent.problem, 'a create'), sent.elapsedMs, null, sent.operationId);
  if (!isAnswerTo(task, sent.live, labels))
    return lost(task, 'the answer describes another resource (SCOPE_MISMATCH).', sent.elapsedMs, null);
  return done(sent.live);
}

function done(live: Live): WriteResult {
  return { kind: 'done', id: live.id, resource: resourceOf(live), warnings: [] };
}

/** The resource appeared after the plan. It is ours only if it carries this write's nonce. */
function alreadyThere(task: Task, live: Live): WriteResult {
  const { operation } = task;
  if (live.labels[NONCE_LABEL] === operation.nonce) return done(live);
  const { address, urn } = operation.declaration;
  const detail = `The ${live.kind} ${live.name} (${live.id}) appeared after the plan was made; nothing was created.`;
  const why = diagnostic('STALE', detail, { address, urn, hint: 'Plan again, or adopt it.', retryable: false });
  return { kind: 'stale', why };
}

function isAnswerTo({ desired }: Task, live: Live, labels: Labels): boolean {
  const isNamed = live.name === desired['name'];
  const isPlaced = desired['zone_id'] === undefined || live.zoneId === desired['zone_id'];
  return isNamed && isPlaced && hasLabels(live.labels, labels);
}

type FreshDependencies =
  /** `publicAddress` is empty without a reserved address. */
  { readonly kind: 'usable'; readonly publicAddress: string } | { readonly kind: 'unusable'; readonly why: Diagnostic };

type Unusable = Extract<FreshDependencies, { kind: 'unusable' }>;

function unusable(code: Code, detail: string, hint: string | null = null): Unusable {
  return { kind: 'unusable', why: diagnostic(code, detail, { hint }) };
}

/** Each dependency must be ours, in the same folder and zone, and ready. */
async function checkDependencies(task: Task, client: YcClient): Promise<FreshDependencies> {
  let publicAddress = '';
  for (const dependency of task.definition.dependencies) {
    const id = textAt(task.desired, dependency.field);
    if (id === '' && !dependency.required) continue;
    const answer = await client.get(dependency.kind, id);
    if (answer.kind === 'failed')
      return {
        kind: 'unusable',
        why: failureDiagnostic(answer.failure, `The ${dependency.kind.noun} ${id} that it needs`),
      };
    const problem = problemOf(task, dependency, answer.value);
    if (problem !== null) return problem;
    if (!dependency.kind.isUsedByIp) continue;
    const [value, ...more] = answer.value.publicAddresses;
    if (value === undefined || more.length > 0)
      return unusable('CONFLICT', `The address ${id} does not have exactly one public IPv4 address.`);
    publicAddress = value;
  }
  return { kind: 'usable', publicAddress };
}

function problemOf(task: Task, { kind, field }: Dependency, live: Live): Unusable | null {
  const { owner, operation, desired } = task;
  const what = `The ${kind.noun} ${live.id} that it needs`;
  const { dependencies } = operation.declaration.options;
  const logicalId = isMap(dependencies) ? textAt(dependencies, field) : '';
  if (standingOf(live.labels, { ...owner, logicalId }) !== 'ours')
    return unusable('NOT_OURS', `${what} lacks the labels of ${logicalId}.`, 'Apply its own step under enforce first.');
  const zone = textAt(desired, 'zone_id');
  if (zone !== '' && live.zoneId !== null && live.zoneId !== zone)
    return unusable('CONFLICT', `${what} is in ${live.zoneId}, not in ${zone}.`);
  if (kind.readyStatus !== undefined && live.status !== kind.readyStatus)
    return unusable(
      'BLOCKED',
      `${what} is not ready: its status is ${live.status}.`,
      live.status === 'ERROR'
        ? 'This status is final. Delete the resource, then apply again.'
        : 'Apply again when it is ready.',
    );
  return null;
}
