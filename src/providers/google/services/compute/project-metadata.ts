import { diagnostic } from '../../../../core/diagnostics.ts';
import { undeclaredValues } from '../../../../core/secrets/env-and-header-values.ts';
import { isSecretLeaf } from '../../../../core/secrets/secret-keys.ts';
import { asLiveSources, ResolvedSecrets, storedSources } from '../../../../core/secrets/secret-sources.ts';
import { shownKeyLists, withoutKeyMarks } from '../../../../core/secrets/ssh-key-lists.ts';
import type { ChangeContext, Observation } from '../../../../core/steps/action-spec.ts';
import { objectsAt } from '../../../../core/value-paths.ts';
import { isHidden, OTHER_SECRET, REDACTED } from '../../../../core/values/redaction-marks.ts';
import {
  displayObject,
  type Json,
  type JsonObject,
  listOf,
  objectOf,
  omit,
  scalarText,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { wideningOfWhole } from '../../../kit/access-widening.ts';
import type { DangerRule } from '../../../kit/dangers.ts';
import { textField } from '../../../kit/inputs.ts';
import type { Target } from '../../../read-records.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import { apiAction } from '../../definition/api-action.ts';
import type { LiveAsset } from '../../definition/audit-names.ts';
import { type ResourceDefinition, resultShape, type Writing } from '../../definition/define-resource.ts';
import { identityField, projectField } from '../../definition/inputs.ts';
import { quotedForms } from '../../generic/secrets/live-secrets.ts';
import { projectUrn, segment } from '../../names.ts';
import { type Answer, mapAnswer, type Reads } from '../../read-kit/cached-reads.ts';
import { ABSENT, afterFailedRead, found, isInsidePending } from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { scrubRefusal } from '../../transport/scrub-error-text.ts';
import { failed, noop, notSent } from '../../write-kit/results.ts';
import { projectScriptWarnings } from './boot-scripts.ts';
import { asKeyRing, shortLoginsIn } from './login-keys.ts';
import { METADATA_DANGERS } from './machine.ts';

export const METADATA_KIND = 'compute.projects.metadata';
const URN = 'google:compute:projects.metadata:';
const API = 'compute.googleapis.com';
/** Attempts at metadata that others keep changing. */
const MAX_ROUNDS = 6;

const FIELDS = { project: 'identity', key: 'identity', value: 'mutable' } as const;

const KEY = identityField('key', {
  rule: (key) =>
    /^[\w-]{1,127}$/.test(key) ? null : `The key "${key}" must have 1 to 127 letters, digits, "-" and "_".`,
});
const VALUE = { ...textField('value'), mayBeEmpty: true };

/**
 * Adapts a danger rule for a machine's metadata to a project's item, which holds on every machine. Adding or removing
 * the item counts too.
 */
function ofOneItem(rule: DangerRule): DangerRule {
  const itemIn = (fields: JsonObject) => [{ value: fields, holders: [] }];
  return wideningOfWhole((had, has) => rule.find('value', itemIn(had), itemIn(has), [had, has]), rule.kind);
}

/** One item of the metadata that all machines of a project share. */
export const kind: ResourceDefinition = {
  type: METADATA_KIND,
  service: 'compute',
  noun: 'project metadata item',
  notes: "One item of a project's `commonInstanceMetadata`. The other items stay.",
  words: { subject: '{key} of project {project}', verbs: ['add', 'remove'] },
  example: { project: 'acme-web', key: 'enable-oslogin', value: 'TRUE' },
  fields: FIELDS,
  result: resultShape(['key', 'value']),
  actions: [
    apiAction(FIELDS, {
      name: `${METADATA_KIND}.ensure`,
      kind: 'ensure',
      input: [projectField, KEY, { ...VALUE, required: true }],
    }),
    apiAction(FIELDS, {
      name: `${METADATA_KIND}.delete`,
      kind: 'delete',
      input: [projectField, KEY, VALUE],
      desired: (values) => omit(values, ['value']),
    }),
  ],
  dangers: { value: METADATA_DANGERS.map(ofOneItem) },
  order: { stage: 'resource', api: API, project: projectIn, shownBy: 'compute.projects' },
  permissions: {
    create: ['compute.projects.setCommonInstanceMetadata'],
    update: ['compute.projects.setCommonInstanceMetadata'],
    delete: ['compute.projects.setCommonInstanceMetadata'],
    read: ['compute.projects.get'],
  },
  urn: (desired) => URN + nameOf(desired),
  places: (desired) => ({ project: `projects/${projectIn(desired)}` }),
  fromForeign: (urn, desired) => (urn.startsWith(URN) ? { urn, desired } : null),
  containers: (_urn, desired) => [projectUrn(projectIn(desired))],
  removal: (desired) => ({ input: omit(desired, ['value']) }),
  observe,
  assess: async ({ kind }, { desired }) => ({
    obstacles: [],
    warnings: kind === 'delete' ? [] : projectScriptWarnings(textAt(desired, 'key')),
  }),
  requests: (context) => [request(context, { items: ['(the other items, as read)'] })],
  batchKey: (desired) => `compute:metadata of ${projectIn(desired)}`,
  batchLimit: () => 1,
  write: async (operation, writing) => {
    const { withOpenSecrets } = await import('../../write-kit/unwrap-secrets.ts');
    return withOpenSecrets(operation, writing, (secrets) =>
      write(operation, writing, secrets.fill(displayObject(operation.desired))),
    );
  },
};

function projectIn(desired: ValueObject): string {
  return textAt(desired, 'project');
}

function nameOf(desired: ValueObject): string {
  return `projects/${projectIn(desired)}/metadata/${textAt(desired, 'key')}`;
}

export function itemOfProject(input: { readonly project: string; readonly key: string }): LiveAsset {
  return { urn: URN + nameOf(input), name: nameOf(input), kind: METADATA_KIND, input };
}

function pathOf(desired: ValueObject): string {
  return `compute/v1/projects/${segment(projectIn(desired))}`;
}

export async function readMetadata(desired: ValueObject, reads: Reads): Promise<Answer<JsonObject>> {
  const project = await reads.get({ service: API, method: 'GET', path: pathOf(desired) });
  return mapAnswer(project, ({ commonInstanceMetadata }) => objectOf(commonInstanceMetadata));
}

/** Google takes the whole list, guarded by its fingerprint. */
function request({ change, desired }: ChangeContext, metadata: JsonObject): ApiRequest {
  const { key = '', value = '' } = displayObject(desired);
  const others = listOf(metadata['items']).filter((item) => objectOf(item)['key'] !== key);
  const items = change === 'delete' ? others : [...others, { key, value: scalarText(value) }];
  return {
    service: API,
    method: 'POST',
    path: `${pathOf(desired)}/setCommonInstanceMetadata`,
    body: { ...metadata, items },
  };
}

/** Undefined if there is no such item. Another step's result may be a number, which equals its string form. */
function liveValue(metadata: JsonObject, desired: ValueObject): Json | undefined {
  const { key, value = '' } = displayObject(desired);
  const item = objectsAt(metadata, 'items').find((one) => one['key'] === key);
  if (item === undefined) return undefined;
  return textAt(item, 'value') === scalarText(value) ? value : textAt(item, 'value');
}

/** The step's value if it is a secret that this run knows without reading a payload; else undefined. */
function knownSecret({ declaration: { secrets }, desired }: Target): Json | undefined {
  const secret = secrets?.get('value');
  return secrets && secret && new ResolvedSecrets(secrets, desired).reveal(secret);
}

/** Whether the live value has the text around the step's secret. Undefined if that can't be told. */
function hasSameText({ declaration: { secrets }, desired, recorded }: Target, live: Json): boolean | undefined {
  const secret = secrets?.get('value');
  return secrets && secret && new ResolvedSecrets(secrets, desired).isAround(secret, live, recorded);
}

function shownValue(value: Json, target: Target, secret: Json | undefined): Json {
  const { desired, recorded } = target;
  const isSame = secret === undefined ? hasSameText(target, value) !== false : scalarText(secret) === value;
  if (isHidden(desired['value'])) return isSame ? REDACTED : OTHER_SECRET;
  const isSecret = isHidden(objectOf(recorded)['value']) || isSecretLeaf(value, { ...desired, value }, ['value']);
  const declared = displayObject(desired);
  const isUndeclared = undeclaredValues({ ...declared, value }, declared, recorded ?? null).length > 0;
  return (isSecret || isUndeclared) && value !== desired['value'] ? REDACTED : value;
}

async function observe(target: Target, reads: Reads, secret = knownSecret(target)): Promise<Observation> {
  const { desired, recorded = target.interrupted?.fact?.desired } = target;
  if (isInsidePending(target)) return ABSENT;
  const metadata = await readMetadata(desired, reads);
  if (metadata.kind === 'failed') return afterFailedRead(metadata, target, reads, projectIn(desired));
  const live = liveValue(metadata.value, desired);
  // Beside Terraform, SSH keys have no declared value. They are compared as a machine's are, also if the item is gone.
  if (desired['value'] === null) {
    const undeclared = () => ({ ...asKeyRing(String(live ?? '')), undo: () => [], valueChangesOf: () => [{}] });
    return found(target, {}, { id: nameOf(desired), actual: displayObject(desired), undeclared });
  }
  if (live === undefined) return ABSENT;
  const key = textAt(desired, 'key');
  const [list] = shownKeyLists({ key, value: live }, displayObject(desired), target.recorded ?? null);
  const value = list?.shown ?? shownValue(live, target, secret);
  // Without a step, the target is the fact itself.
  const applied = recorded ?? (target.declaration.secrets?.get('value')?.refs.length ? {} : desired);
  const sent = target.remadeVersion === undefined ? storedSources(applied) : null;
  const sources = secret === undefined && asLiveSources(desired, sent);
  return found(target, withoutKeyMarks({ key, value }), {
    id: nameOf(desired),
    actual: { ...displayObject(desired), value, ...sources },
    ...(list && { omitted: async () => shortLoginsIn({ key, value: live }, 'value') }),
    comparedSecrets: secret === undefined ? [] : ['value'],
    sameTexts: hasSameText(target, live) ? ['value'] : [],
  });
}

/** `plain` is the desired value with its secret. */
async function write(operation: WriteOperation, writing: Writing, plain: JsonObject): Promise<WriteResult> {
  const { CheckedWrite } = await import('../../write-kit/checked-write.ts');
  const { readAgain, whyNotToSend } = await import('../../write-kit/rereading.ts');
  const checked = new CheckedWrite(operation, writing);
  const { desired, pendingOperation } = operation;
  const operations = { prefix: 'compute/v1/', scope: `projects/${projectIn(desired)}/global` };
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const reads = checked.reads();
    const metadata = await readMetadata(desired, reads);
    if (metadata.kind === 'failed') return failed(operation, metadata.why);
    const value = liveValue(metadata.value, plain);
    if (pendingOperation === null && value === plain['value'])
      return noop({ id: nameOf(desired), resource: omit(displayObject(desired), ['project']) });
    const whyNot = pendingOperation === null && whyNotToSend(operation, await readAgain(operation, observe, reads));
    if (whyNot) return notSent(operation, whyNot);
    const sent = await checked.send(request({ ...operation, desired: plain }, metadata.value), { observe, operations });
    if (sent.kind === 'refused' && sent.failure.status === 412) continue;
    const result = await checked.conclude(sent, (target, later) => observe(target, later, plain['value']));
    // The request carries all items, so a refusal may quote any of them.
    const carried = listOf(metadata.value['items']).map((item) => textAt(objectOf(item), 'value'));
    return 'why' in result ? { ...result, why: scrubRefusal(result.why, quotedForms(carried)) } : result;
  }
  const detail = `Somebody else changed the project's metadata in each of ${MAX_ROUNDS} attempts.`;
  return failed(operation, diagnostic('CONFLICT', detail, { retryable: true, hint: 'Run again.' }));
}
