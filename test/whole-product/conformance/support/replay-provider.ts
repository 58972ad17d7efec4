import { baselineOf, changesSince } from '../../../../src/core/changes/baseline.ts';
import { diffFields } from '../../../../src/core/changes/diff.ts';
import { detailText } from '../../../../src/core/diagnostics.ts';
import type { Baseline } from '../../../../src/core/log/facts.ts';
import { Secret } from '../../../../src/core/secrets/secret.ts';
import type { WriteChange } from '../../../../src/core/steps/action-spec.ts';
import { DEFAULT_POLL } from '../../../../src/core/steps/step.ts';
import { NO_OBJECTION } from '../../../../src/core/steps/write-assessment.ts';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import {
  canonicalJson,
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  objectOf,
  omit,
} from '../../../../src/core/values/value.ts';
import { baselineAfter } from '../../../../src/plan/facts/baselines.ts';
import { googleCatalogue } from '../../../../src/providers/google/catalogue.ts';
import { Field } from '../../../../src/providers/google/generic/model/field.ts';
import { createGoogleProvider } from '../../../../src/providers/google/provider/provider.ts';
import { mergePatch } from '../../../../src/providers/google/tables/tables.ts';
import type { Target } from '../../../../src/providers/read-records.ts';
import { linked, stepOf } from '../../../providers/google/support/steps.ts';
import type { Sample } from './recorded.ts';
import { camelCase, pathOf, queryOf, Recording, sameTarget } from './recording.ts';

const NO_WAITING = { now: () => 0, sleep: async () => {}, random: () => 0 };

/**
 * Runs the provider against a sample: its create, no change after it, a changed field, its update and its delete.
 * An error's message starts with the stage that failed.
 */
export async function replayProvider(kind: string, sample: Sample): Promise<void> {
  const recording = new Recording(kind.replace(/\..*/, ''), sample);
  const fields = recording.createdFields;
  await checkCreate(recording, fields);
  await checkChangedFields(recording, fields);
  await checkUpdate(recording);
  if (!recording.trace.some(({ role }) => role === 'delete')) return;
  await (await plan(recording, 'delete', { name: recording.name })).write('delete');
}

async function checkCreate(recording: Recording, fields: JsonObject): Promise<void> {
  const { id, collection } = recording;
  const recorded = recording.first('create');
  const query = queryOf(recorded);
  const { input, options } = recording.step;
  await (await plan(recording, 'ensure', input, options)).write('create');

  const [sent] = recording.writes;
  const host = new URL(recorded.url).hostname.replace(/^www\./, 'compute.');
  check(
    'create',
    [sent?.service, sent?.method, omit(sent?.query ?? {}, ['requestId'])],
    [host, recorded.method, query],
  );
  const body = withoutEmpty(recording.declared(sent?.body, collection.create?.wrapper));
  // BigQuery's reference may repeat the project.
  const withProject = (all: Json) =>
    'datasetReference' in fields ? mergePatch(all, { datasetReference: { projectId: '' } }) : all;
  check('create', withProject(body), withProject(withoutEmpty(fields)));
  const nameIn = (request: Json | undefined) =>
    objectOf(objectOf(request)[collection.create?.wrapper ?? ''] ?? request)['name'];
  const isOnlyInName = !JSON.stringify([pathOf(recorded), query, fields]).includes(id);
  if (isOnlyInName || nameIn(sent?.body) !== undefined) check('create', nameIn(sent?.body), nameIn(recorded.body));
  check('quiet', (await plan(recording, 'ensure', input, options)).diff, {});
  await checkBaseline(recording, input, { options });
}

/** No undeclared field differs from the fact's baseline in Google's last answer before the next write. */
async function checkBaseline(
  recording: Recording,
  input: JsonObject,
  { options, cleared = [] }: { options?: JsonObject | undefined; cleared?: readonly string[] },
): Promise<void> {
  recording.isLater = true;
  const { undeclared } = await plan(recording, 'ensure', input, options);
  recording.isLater = false;
  const baseline = baselines.get(recording);
  if (undeclared === undefined || baseline === undefined) return;
  const changes = changesSince(baseline, undeclared, judgeOf(recording));
  check(
    'baseline',
    changes.map(({ path }) => path).filter((path) => !cleared.includes(path)),
    [],
  );
}

function judgeOf({ kind }: Recording) {
  return { catalogue: googleCatalogue, resourceType: kind };
}

async function checkChangedFields(recording: Recording, fields: JsonObject): Promise<void> {
  const schema = new Field(recording.collection);
  const identity = Object.keys(recording.collection.create?.carries ?? {}).map((slot) => slot.split('.')[0]);
  for (const [key, value] of Object.entries(fields)) {
    const other = identity.includes(key) ? undefined : changed(value, schema.at(key));
    if (other === undefined) continue;
    const { diff } = await plan(recording, 'ensure', { ...fields, name: recording.name, [key]: other });
    check('change', Object.keys(diff), [key]);
  }
}

/** The value with one compared leaf changed; undefined if it has none. */
function changed(value: Json, field: Field): Json | undefined {
  if (field.isWriteOnly || /(etag|ingerprint)$/.test(field.path) || value === null) return undefined;
  if (field.type === 'boolean') return !value;
  if (field.type === 'text') return String(value).endsWith('.') ? `x.${value}` : `${value}/x`;
  if (['integer', 'int64', 'number'].includes(field.type)) return Number(value) + 1;
  for (const [key, item] of typeof value === 'object' ? Object.entries(value) : []) {
    const other = changed(item, Array.isArray(value) ? field.item : field.at(key));
    if (other !== undefined)
      return Array.isArray(value) ? value.with(Number(key), other) : { ...objectOf(value), [key]: other };
  }
  return undefined;
}

function maskOf(query: unknown, body: unknown): string[] {
  return String(objectOf(query)['updateMask'] ?? objectOf(body)['updateMask'] ?? '')
    .split(',')
    .filter(Boolean)
    .map((path) => camelCase(path).replace(/\..*/, ''));
}

/** The client may have sent more updates before its next read. The replay sends one, and that read shows them all. */
function fieldsOfNextUpdates({ trace, position }: Recording): readonly string[] {
  const rest = trace.slice(position + 1);
  const unread = rest.slice(
    0,
    Math.max(
      0,
      rest.findIndex(({ role }) => role === 'get'),
    ),
  );
  return unread.flatMap((exchange) => (exchange.role === 'update' ? maskOf(queryOf(exchange), exchange.body) : []));
}

async function checkUpdate(recording: Recording): Promise<void> {
  const { trace, name, collection } = recording;
  const index = trace.findIndex(({ role }, at) => role === 'update' && at > recording.position);
  const recorded = trace[index];
  if (recorded === undefined || !trace.slice(index).some(({ role }) => role === 'get')) return;
  recording.position = trace.findLastIndex(({ method }, at) => method !== 'GET' && at < index);
  const mask = maskOf(queryOf(recorded), recorded.body);
  const fields = Object.entries(recording.declared(recorded.body, collection.update?.wrapper));
  const masked = fields.filter(([key]) => mask.length === 0 || mask.includes('*') || mask.includes(key));
  const { diff, write } = await plan(recording, 'ensure', { ...Object.fromEntries(masked), name });
  if (Object.keys(diff).length === 0) return;
  const before = recording.writes.length;
  await write('update');
  const edited = { ...Object.fromEntries(masked), name };
  check('quiet', (await plan(recording, 'ensure', edited)).diff, {});
  // The recorded client has cleared each field that only its mask has. The replay's update has not.
  await checkBaseline(recording, edited, { cleared: mask.filter((key) => !(key in edited)) });
  const sent = recording.writes[before];
  check('update', sameTarget(decodeURIComponent(sent?.path ?? ''), pathOf(recorded)), true);
  const ourMask = [...new Set(maskOf(sent?.query, sent?.body))].sort();
  // A new choice may end the former one unnamed, if the recorded client has left that out of its mask too.
  const needed = Object.keys(diff).filter((key) => mask.includes('*') || mask.includes(key) || ourMask.includes(key));
  if (mask.length > 0) check('update', ourMask, needed.sort());
}

/** The log of a replay: the fact of its last write. */
const facts = new WeakMap<Recording, Pick<Target, 'recorded' | 'history'>>();

const baselines = new WeakMap<Recording, Baseline>();

/** Links a step and observes its resource with the real provider. */
async function plan(recording: Recording, verb: string, input: JsonObject, given?: JsonObject) {
  const options =
    given ??
    Object.fromEntries(
      Object.entries(queryOf(recording.first('create'))).filter(
        ([key]) => key in (recording.collection.create?.options ?? {}),
      ),
    );
  const more = {
    modifiers: { version: recording.version, options },
    secrets: new Map(secretPaths(input).map((path) => [path, Secret.of('a-secret', 'env.SECRET')])),
  };
  const { declarations, diagnostics } = linked([stepOf('it', `${recording.kind}.${verb}`, input, more)]);
  const declaration = declarations.get('it');
  if (declaration === undefined) throw new Error(`input: ${diagnostics.map(detailText).join(' ')}`);
  const { desired } = declaration;
  const provider = createGoogleProvider(recording, { timing: NO_WAITING });
  const seen = await provider.openSession().observe({
    declaration,
    desired,
    resourceId: null,
    pending: new Set(),
    purpose: verb === 'delete' ? 'delete' : 'compare',
    plan: null,
    interrupted: null,
    ...facts.get(recording),
  });
  const observation = seen.kind === 'present' ? seen : null;
  const write = async (change: WriteChange) => {
    const flags = { repeat: false, freshDependencies: false, allowSelfLockout: false };
    const operation = {
      declaration,
      desired,
      change,
      observation,
      assessment: NO_OBJECTION,
      nonce: 'a'.repeat(32),
      poll: DEFAULT_POLL,
      timeoutMs: null,
      pendingOperation: null,
      ...flags,
    };
    const [result] = await provider.write([operation], { signal: new AbortController().signal, onOperation: () => {} });
    if (result?.kind === 'done') {
      const history = { memory: result.memory, isOurs: true, prunes: false };
      facts.set(recording, { recorded: displayObject(desired), history });
      const [before, after] = [observation, result].map((one) => one?.undeclared?.(displayObject(desired)));
      const fields = [...Object.keys(observation?.change.diff ?? {}), ...fieldsOfNextUpdates(recording)];
      const carried = before && after && baselineAfter({ before, after, fields }, {}, [], judgeOf(recording));
      if (after) baselines.set(recording, carried ?? baselineOf(after));
      return;
    }
    const { diff } = await plan(recording, verb, input, given);
    throw new Error(
      `${change}: ${result && 'why' in result ? detailText(result.why) : result?.kind} ${JSON.stringify(diff)}`,
    );
  };
  return {
    diff: observation?.change.diff ?? diffFields(desired, {}, declaration.fields),
    write,
    undeclared: observation?.undeclared?.(displayObject(desired)),
  };
}

export function secretPaths(value: Json, path: readonly string[] = []): string[] {
  if (typeof value !== 'object' || value === null) return value === REDACTED ? [path.join('.')] : [];
  return Object.entries(value).flatMap(([key, item]) => secretPaths(item, [...path, key]));
}

/** Without the values that a create may leave out. */
function withoutEmpty(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (!isJsonObject(value)) return value;
  const kept = Object.entries(value).filter(
    ([, item]) => !/^(null|""|\[\]|"\w+_UNSPECIFIED")$/.test(JSON.stringify(item)),
  );
  return Object.fromEntries(kept.map(([key, item]) => [key, withoutEmpty(item)]));
}

function check(stage: string, actual: unknown, expected: unknown): void {
  const [got, wanted] = [canonicalJson(actual ?? null), canonicalJson(expected ?? null)];
  if (got !== wanted) throw new Error(`${stage}: ${got} instead of ${wanted}`);
}
