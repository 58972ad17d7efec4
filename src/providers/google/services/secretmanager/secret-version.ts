import { NEW_REVISION } from '../../../../core/advised-edits.ts';
import type { InputEdit, Unsent } from '../../../../core/changes/edits-since-apply.ts';
import { type Advice, advice, infra, onRealCloud, SOME_URN } from '../../../../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { DEFAULT_PASSWORD_LENGTH, generatedPassword } from '../../../../core/secrets/generated-password.ts';
import { asLiveSources, keysUsedBy, SENDING_AGAIN, withoutSources } from '../../../../core/secrets/secret-sources.ts';
import type { ChangeContext, Observation } from '../../../../core/steps/action-spec.ts';
import { LANDING_MINUTES } from '../../../../core/steps/creation-mark.ts';
import { REDACTED } from '../../../../core/values/redaction-marks.ts';
import {
  display,
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  mapAt,
  omit,
  scalarText,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import {
  accepted,
  asStatic,
  type FormatProblem,
  type LinkProblem,
  numberField,
  objectField,
  problem,
  textField,
} from '../../../kit/inputs.ts';
import { whileIdle } from '../../../kit/release-slot.ts';
import type { Target } from '../../../read-records.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import { apiAction, linkName } from '../../definition/api-action.ts';
import { type ResourceDefinition, resultShape, type Writing } from '../../definition/define-resource.ts';
import { projectField } from '../../definition/inputs.ts';
import { missingHolder } from '../../definition/missing-parent.ts';
import { CHOSEN, projectUrn } from '../../names.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { ABSENT, afterFailedRead, found, isInsidePending, placeUnknown } from '../../read-kit/observations.ts';
import { hostOf } from '../../tables/conventions.ts';
import { encodeName, projectOf, relativeName } from '../../tables/names.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { done } from '../../write-kit/results.ts';
import { missesVersion } from './missed-versions.ts';

const TYPE = 'secretmanager.secrets.versions';
const URN = 'google:secretmanager:secrets.versions:';
const API = 'secretmanager.googleapis.com';
const SECRET = /^projects\/[a-z\d][\w.:-]*\/(locations\/[a-z\d-]+\/)?secrets\/[\w-]+$/;
/** Google's limit for a payload. */
const MAX_LENGTH = 65_536;
const TRIES_FOR_A_KEY = 3;

const FIELDS = { parent: 'identity', generate: 'identity', data: 'identity', revision: 'mutable' } as const;

const INPUT = [
  textField('secret', { aliases: ['parent'], required: true, normalize: relativeName }),
  { ...projectField, required: false },
  asStatic(
    objectField('generate', [numberField('length', { min: 1, max: MAX_LENGTH, isStatic: true })], (given) =>
      accepted({ length: DEFAULT_PASSWORD_LENGTH, ...given }),
    ),
  ),
  textField('data'),
  textField('revision', { isStatic: true }),
];

/** The version of a secret that a stack uses. Its URN names the secret, and its id the version. */
export const kind: ResourceDefinition = {
  type: TYPE,
  service: 'secretmanager',
  noun: 'secret version',
  notes:
    'Adds a version, from `generate` or `data`, if the secret has none or if `revision` changes. `steps.<step>.value` is the payload. A delete disables the version.',
  words: { subject: 'of {parent}', verbs: ['add', 'disable'] },
  example: { secret: 'projects/acme-ci/secrets/deploy-key', generate: { length: DEFAULT_PASSWORD_LENGTH } },
  fields: FIELDS,
  result: resultShape(['name', 'version', 'state', 'createTime', 'etag'], ['replicationStatus']),
  actions: [
    apiAction(FIELDS, {
      name: `${TYPE}.ensure`,
      hasFullName: () => true,
      kind: 'ensure',
      input: INPUT,
      secrets: { inputs: ['data'], hasPayload: true },
      desired: desiredOf,
      check: (values) => [...nameProblems(values), ...payloadProblems(values)],
    }),
    apiAction(FIELDS, {
      name: `${TYPE}.delete`,
      kind: 'delete',
      input: INPUT,
      secrets: { inputs: ['data'] },
      desired: (values) => omit(desiredOf(values), ['generate', 'data', 'revision']),
      check: nameProblems,
    }),
  ],
  lateFormats: { parent: secretFormat },
  linkSteps: linkName('parent', 'secretmanager.secrets'),
  order: {
    stage: 'resource',
    api: API,
    project: (desired) => projectOf(secretOf(desired)),
    parent: secretOf,
    aliases: (desired) => [`${secretOf(desired)}/versions/latest`],
    // Resources of these services refuse to start with a secret that has no version.
    prepares: { name: secretOf, services: ['run', 'cloudfunctions'] },
  },
  coversMethods: { disable: 'google.secretmanager.secrets.versions' },
  permissions: {
    create: ['secretmanager.versions.add'],
    update: ['secretmanager.versions.add'],
    delete: ['secretmanager.versions.disable'],
    read: ['secretmanager.versions.list'],
  },
  urn: (desired) => (secretOf(desired) === '' ? null : `${URN}${secretOf(desired)}/versions`),
  places: (desired) => ({ secret: secretOf(desired) }),
  fromForeign: (urn, desired) => (urn.startsWith(URN) && SECRET.test(secretOf(desired)) ? { urn, desired } : null),
  containers: (_urn, desired) => [secretOf(desired), projectUrn(projectOf(secretOf(desired)))],
  removal: (desired) => ({ input: { secret: secretOf(desired) } }),
  observe,
  missesVersion,
  traits: { isStoredData: true },
  requests: (context) => [context.change === 'delete' ? disabling(context) : addition(context.desired, REDACTED)],
  write: async (operation, writing) => {
    const { withOpenSecrets } = await import('../../write-kit/unwrap-secrets.ts');
    return withOpenSecrets(operation, writing, (secrets) =>
      writeUntilStored(operation, writing, secrets.fill(displayObject(operation.desired))),
    );
  },
};

function secretOf(desired: ValueObject): string {
  return textAt(desired, 'parent');
}

function desiredOf({ secret = '', project, ...rest }: ValueObject): ValueObject {
  const isShort = typeof secret === 'string' && !secret.includes('/') && project !== undefined;
  return { parent: isShort ? `projects/${project}/secrets/${secret}` : secret, ...rest };
}

/** Never quotes the text: somebody may have put the payload here. */
function secretFormat(name: string): FormatProblem | null {
  const hint = 'write secret: projects/{project}/secrets/{secret}, or give project and the short name';
  return SECRET.test(name) ? null : { detail: '"secret" is not the name of a secret.', hint };
}

function nameProblems(values: ValueObject): LinkProblem[] {
  const { parent } = desiredOf(values);
  const wrong = typeof parent === 'string' ? secretFormat(parent) : null;
  return wrong === null ? [] : [problem(['secret'], wrong.detail, 'INVALID_VALUE', wrong.hint)];
}

function payloadProblems({ generate, data }: ValueObject): LinkProblem[] {
  if (generate !== undefined && data !== undefined)
    return [problem(['data'], 'A version has either "generate" or "data".', 'INPUT_CONFLICT', 'Keep one of them.')];
  if (generate !== undefined || data !== undefined) return [];
  const hint = 'write generate: { length: 32 }, or data: "{{ env.NAME }}"';
  return [problem([], 'A version needs "generate", or "data" that is not empty.', 'MISSING_KEY', hint)];
}

function callOn(name: string, suffix: string) {
  return { service: hostOf('secretmanager', API, name), path: `v1/${encodeName(name)}${suffix}` };
}

function addition({ parent = null }: ValueObject, data: string): ApiRequest {
  return { ...callOn(String(display(parent)), ':addVersion'), method: 'POST', body: { payload: { data } } };
}

function disabling({ desired, observation }: ChangeContext): ApiRequest {
  const name = observation?.id ?? `${secretOf(desired)}/versions/${CHOSEN.id}`;
  return { ...callOn(name, ':disable'), method: 'POST', body: observation?.etag ? { etag: observation.etag } : {} };
}

interface Version {
  /** The version's name, with the project as the step declares it. Google returns the project's number. */
  readonly id: string;
  readonly number: number;
  readonly state: string;
  readonly resource: JsonObject;
}

function versionOf(secret: string, answer: JsonObject): Version {
  const number = numberOf(textAt(answer, 'name'));
  const id = `${secret}/versions/${number}`;
  const resource = { ...omit(answer, ['payload']), name: id, version: String(number) };
  return { id, number, state: textAt(answer, 'state') || 'ENABLED', resource };
}

/** Versions count from 1, so 0 stands for none. */
function numberOf(name: string | null | undefined): number {
  return Number(/\/versions\/(\d+)$/.exec(name ?? '')?.[1] ?? 0);
}

const isEnabled = ({ state }: Version) => state === 'ENABLED';

/** Reads names and states, never a payload. */
async function observe(target: Target, reads: Reads): Promise<Observation> {
  const secret = secretOf(target.desired);
  if (secret === '') return target.pending.size > 0 ? ABSENT : placeUnknown(target, 'parent');
  if (isInsidePending(target)) return ABSENT;
  const listed = await reads.list({ ...callOn(secret, '/versions'), method: 'GET' }, 'versions', { name: /\/\d+$/ });
  if (listed.kind === 'failed' && listed.status !== 404)
    return afterFailedRead(listed, target, reads, projectOf(secret));
  if (listed.kind === 'failed') {
    const detail = `${secret} does not exist, so Google will refuse the version unless the secret is created first.`;
    return { kind: 'absent', warnings: missingHolder(secret, detail, target) };
  }
  const versions = listed.value.map((answer) => versionOf(secret, answer)).sort((a, b) => b.number - a.number);
  const own = versions.find(({ number }) => number === numberOf(target.resourceId));
  if (target.purpose === 'delete') return own !== undefined && isEnabled(own) ? inUse(own, target) : ABSENT;
  if ('enabled' in target.desired && target.resourceId !== null) return ofTerraform(own, target);
  const usable = usableVersions(versions, target);
  if (usable.length === 0) return ABSENT;
  return chooseVersion(own, usable.find(isEnabled), versions[0], target);
}

/** A Terraform state means exactly the version with its id, and may have it as disabled. */
function ofTerraform(own: Version | undefined, target: Target): Observation {
  if (own === undefined || own.state === 'DESTROYED') return ABSENT;
  if (isEnabled(own) === target.desired['enabled']) return inUse(own, target);
  const { id, state, resource } = own;
  const actual = { ...displayObject(target.desired), enabled: true };
  return isEnabled(own) ? found(target, resource, { id, state, actual }) : ABSENT;
}

/** A step that is declared again after its delete starts afresh, and never falls back to an older password. */
function usableVersions(versions: readonly Version[], { deletedId }: Target): readonly Version[] {
  const deleted = versions.find((version) => version.number === numberOf(deletedId) && !isEnabled(version));
  return versions.filter(({ number, state }) => state !== 'DESTROYED' && number > (deleted?.number ?? 0));
}

/** `own` is the version of the step's fact, `newest` the newest enabled one, and `last` the newest of all. */
function chooseVersion(
  own: Version | undefined,
  newest: Version | undefined,
  last: Version | undefined,
  target: Target,
): Observation {
  const { interrupted, recorded } = target;
  const intended = interrupted?.fact;
  const wasAdded = intended !== undefined && newest !== undefined && newest.number > numberOf(intended.resource_id);
  if (wasAdded) return rotation(newest, intended.desired, target) ?? inUse(newest, target);
  const applied = target.remadeVersion && isJsonObject(recorded) ? withoutSources(recorded) : recorded;
  // An adoption adds no version, and leaves a pending rotation to the next apply.
  const isAdopting = target.purpose === 'adopt' && own !== undefined && isEnabled(own);
  const current = newest ?? own;
  const rotating = current && rotation(isAdopting ? own : current, applied, target);
  if (rotating) return rotating;
  if (own === undefined) {
    if (newest === undefined) return { kind: 'absent', remnant: allDisabled(target) };
    return inUse(newest, target, last === undefined || last === newest ? [] : [maybeRetired(newest, last, target)]);
  }
  if (!isEnabled(own)) return { kind: 'absent', remnant: notEnabled(own, newest, target) };
  return inUse(own, target, newest === undefined || newest === own ? [] : [superseded(own, newest, target)]);
}

function inUse({ id, state, resource }: Version, target: Target, warnings: Diagnostic[] = []): Observation {
  const { desired, storesNewKey } = target;
  // A new key may have the name of the old one, or meet a secret that has versions already.
  if (storesNewKey)
    return found(
      target,
      {},
      { id, state, actual: { ...displayObject(desired), ...asLiveSources(desired, null) }, evidence: NEW_VERSION },
    );
  const notes = 'data' in desired ? [diagnostic('WRITE_ONLY', 'data: write-only, not compared')] : [];
  const etag = textAt(resource, 'etag') || null;
  const whyUnsent = ({ field }: InputEdit) => (/^(generate|data)\b/.test(field) ? NEXT_VERSION : null);
  const actual = displayObject(desired);
  const roleOf = ({ field }: InputEdit) => (field === 'revision' ? 'steering' : undefined);
  const evidence = () => ({ live: omit(actual, ['generate', 'data']), roleOf });
  return found(target, resource, { id, state, etag, actual, warnings: [...warnings, ...notes], evidence, whyUnsent });
}

/** A new version is made from the whole step. */
const NEW_VERSION = () => ({ live: {}, carries: () => true });

const NEXT_VERSION: Unsent = {
  reason: 'A version keeps its payload, so the edit holds only for the next version.',
  remedy: 'To add one now, change "revision".',
};

/**
 * Null unless the step asks for a new version. The intent then records the newest version so far, by which a resumed
 * run tells whether one was added. Unless the step is adopted, the resource is empty, so that other steps wait
 * for the new name.
 */
function rotation({ id, state, resource }: Version, applied: Json | undefined, target: Target): Observation | null {
  if (!isJsonObject(applied)) return null;
  const declared = displayObject(target.desired);
  const changed = SENDING_AGAIN.filter((key) => key in declared && !jsonEquals(declared[key], applied[key]));
  const before = Object.fromEntries(changed.map((key) => [key, applied[key] ?? null]));
  return changed.length === 0
    ? null
    : found(target, target.purpose === 'adopt' ? resource : {}, {
        id,
        state,
        actual: { ...declared, ...before },
        evidence: NEW_VERSION,
      });
}

function allDisabled({ desired }: Target): Diagnostic {
  const detail = `All versions of ${secretOf(desired)} are disabled. A new one would undo that, so infra adds none.`;
  return blockedBy('disabled_version', detail, {
    hint: advice`Enable the newest version, or add one with \`${onRealCloud('gcloud secrets versions add')}\`.`,
  });
}

/** An older version holds a password or a key that was retired, so no hint leads to one. */
function notEnabled({ id, state, number }: Version, newest: Version | undefined, target: Target): Diagnostic {
  const hint = (newest?.number ?? 0) > number ? waysOn(target) : wayToAdd(target);
  return blockedBy('disabled_version', `The step's version ${id} is ${state.toLowerCase()}.`, { hint });
}

function maybeRetired(taken: Version, { number, state }: Version, target: Target): Diagnostic {
  const detail = `Version ${number} is ${state.toLowerCase()}, so the step takes the older version ${taken.number}, whose value may be retired.`;
  return diagnostic('NEWER_VERSION', detail, { hint: advice`Apply only this step first. ${wayToAdd(target)}` });
}

function superseded(own: Version, newest: Version, target: Target): Diagnostic {
  const detail = `Somebody added version ${newest.number}, which readers of "latest" get. This step still uses version ${own.number}.`;
  return diagnostic('NEWER_VERSION', detail, { hint: waysOn(target) });
}

function wayToAdd({ declaration }: Target): Advice {
  const [key] = keysUsedBy(declaration);
  return key === undefined
    ? advice`Change ${NEW_REVISION} to add a version.`
    : advice`Change the "revision" of ${key} to store a new key.`;
}

function waysOn(target: Target): Advice {
  return advice`${wayToAdd(target)} To take over the newest enabled one: ${infra('forget', kind.urn(target.desired) ?? SOME_URN)}`;
}

function payloadOf(desired: ValueObject): string {
  if ('data' in desired) return scalarText(display(desired['data']));
  return generatedPassword(Number(mapAt(desired, 'generate')['length'] ?? DEFAULT_PASSWORD_LENGTH));
}

/** A new key's secret has no other copy. So its version is sent again, a few times, while the write stays uncertain. */
async function writeUntilStored(operation: WriteOperation, writing: Writing, plain: JsonObject): Promise<WriteResult> {
  if (operation.issued === undefined) return write(operation, writing, plain);
  await awaitUnansweredVersion(operation, writing);
  let result = await write(operation, writing, plain);
  for (
    let tried = 1;
    tried < TRIES_FOR_A_KEY && result.kind === 'uncertain' && !writing.hooks.signal.aborted;
    tried += 1
  ) {
    const again = await write(operation, writing, plain);
    // A refusal does not show that the earlier request had no effect.
    if (again.kind === 'done') result = again;
  }
  return result;
}

/**
 * Waits until an earlier run's request without a response can no longer arrive. If it came after this run's, "latest"
 * would hold a key that this run deletes.
 */
async function awaitUnansweredVersion(operation: WriteOperation, { client, hooks, timing }: Writing): Promise<void> {
  const { repeat, unansweredAt, declaration } = operation;
  if (!repeat || unansweredAt === undefined || client.isInstant?.() === true) return;
  const leftMs = LANDING_MINUTES * 60_000 - Math.max(0, Date.now() - unansweredAt);
  if (leftMs <= 0) return;
  const seconds = Math.ceil(leftMs / 1000);
  hooks.onProgress?.(declaration.address, `waiting ${seconds} s, because an earlier run's version may still arrive`);
  await whileIdle(hooks, () => timing.sleep(leftMs, hooks.signal));
}

/** `plain` is the desired value with its secret. */
async function write(operation: WriteOperation, writing: Writing, plain: JsonObject): Promise<WriteResult> {
  const { CheckedWrite } = await import('../../write-kit/checked-write.ts');
  const checked = new CheckedWrite(operation, writing);
  const { change, desired, observation } = operation;
  if (change === 'delete') return checked.conclude(await checked.send(disabling(operation), { observe }), observe);
  const sent = await checked.send(addition(desired, Buffer.from(payloadOf(plain)).toString('base64')), { observe });
  const added = versionOf(secretOf(desired), sent.kind === 'ok' ? (sent.body ?? {}) : {});
  if (added.number > 0) return done(added);
  return checked.conclude(sent, async (target, reads) => {
    const newest = await observe({ ...target, resourceId: null }, reads);
    return newest.kind === 'present' && numberOf(newest.id) > numberOf(observation?.id) ? newest : ABSENT;
  });
}
