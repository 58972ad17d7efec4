import { isDeepStrictEqual } from 'node:util';
import { type JsonObject, objectAt, objectsAt, stringAt } from '../../../json.ts';
import { holds } from '../../access.ts';
import { valueAt } from '../fields.ts';
import { type Deployment, idOf, ownerNumber, type StoreRequest, storeKey, withNumber } from '../request.ts';

interface SecretUse {
  /** The field, as Cloud Run's messages name it. */
  readonly field: string;
  readonly secret: string;
  readonly version: string;
}

function secretsOf(template: JsonObject): readonly SecretUse[] {
  const use = (field: string, secret: string | undefined, version = 'latest') =>
    secret === undefined ? [] : [{ field: `spec.template.spec.${field}`, secret, version }];
  const variables = objectsAt(template, 'containers').flatMap((container, at) =>
    objectsAt(container, 'env').flatMap((variable, index) => {
      const reference = objectAt(objectAt(variable, 'valueSource') ?? {}, 'secretKeyRef') ?? {};
      const field = `containers[${at}].env[${index}].value_from.secret_key_ref.name`;
      return use(field, stringAt(reference, 'secret'), stringAt(reference, 'version'));
    }),
  );
  const volumes = objectsAt(template, 'volumes').flatMap((volume, at) => {
    const source = objectAt(volume, 'secret') ?? {};
    const [item = {}] = objectsAt(source, 'items');
    return use(`volumes[${at}].secret`, stringAt(source, 'secret'), stringAt(item, 'version'));
  });
  return [...variables, ...volumes];
}

function troubleWith({ field, secret, version }: SecretUse, account: string, request: StoreRequest) {
  const { world } = request;
  const [, project = idOf(request, 'projects'), id] = /^(?:projects\/([^/]+)\/secrets\/)?(.*)$/s.exec(secret) ?? [];
  const container = `projects/${world.findProject(project)?.projectId ?? project}`;
  const key = storeKey({ ...request, service: 'secretmanager' }, `${container}/secrets/${id}`);
  const name = withNumber(world, `${container}/secrets/${id}/versions/${version}`);
  const principal = { name: `serviceAccount:${account}`, permissions: [] };
  if (!holds({ world, principal }, container, 'secretmanager.versions.access', [key]))
    return (
      `${field}: Permission denied on secret: ${name} for Revision service account ${account}. The service account ` +
      "used must be granted the 'Secret Manager Secret Accessor' role (roles/secretmanager.secretAccessor) at the " +
      'secret, project or higher level.'
    );
  const versions = world.resourcesStartingWith(`${key}/versions/`).filter(([one]) => /\/\d+$/.test(one));
  const found = world.state.resources[`${key}/versions/${version === 'latest' ? versions.length : version}`];
  if (found === undefined) return `${field}: Secret ${name} was not found`;
  return found['state'] === 'ENABLED' ? undefined : `${field}: Secret Version [${name}] is in ${found['state']} state.`;
}

/** Cloud Run checks once, when it deploys, that the template's account can read its secrets. */
export function secretTrouble(template: JsonObject, request: StoreRequest): string | undefined {
  if (!request.world.knobs.realistic) return undefined;
  const standard = `${ownerNumber(request.world, request.name)}-compute@developer.gserviceaccount.com`;
  const account = stringAt(template, 'serviceAccount') ?? standard;
  const troubles = secretsOf(template).flatMap((use) => troubleWith(use, account, request) ?? []);
  return troubles.length === 0 ? undefined : troubles.join('\n');
}

export function failing(message: string): Deployment {
  const terminalCondition = {
    type: 'Ready',
    state: 'CONDITION_FAILED',
    reason: 'SECRETS_ACCESS_CHECK_FAILED',
    message,
  };
  return { error: { code: 9, message }, fields: { terminalCondition } };
}

/** Only a changed template or `forceNewRevision` makes a revision. Without one, a failed service stays failed. */
export function deployService(service: JsonObject, before: JsonObject | undefined, request: StoreRequest): Deployment {
  const template = objectAt(service, 'template') ?? {};
  const isSame = before !== undefined && isDeepStrictEqual(template, before['template']);
  if (isSame && request.query['forceNewRevision'] !== 'true') {
    const { terminalCondition, latestCreatedRevision, latestReadyRevision } = before;
    if (!request.world.knobs.realistic) return { fields: { latestCreatedRevision, latestReadyRevision } };
    const fields = { terminalCondition, latestCreatedRevision, latestReadyRevision };
    if (valueAt(before, 'terminalCondition.state') !== 'CONDITION_FAILED') return { fields };
    return { error: { code: 9, message: String(valueAt(before, 'terminalCondition.message')) }, fields };
  }
  const id = template['revision'] ?? `${request.id}-${String(service['generation']).padStart(5, '0')}-emu`;
  const latestCreatedRevision = `${request.name}/revisions/${id}`;
  const trouble = secretTrouble(template, request);
  const outcome =
    trouble === undefined ? {} : failing(`Revision '${id}' is not ready and cannot serve traffic. ${trouble}`);
  const isReady = trouble === undefined && request.lroErrorAfter === undefined;
  const latestReadyRevision = isReady ? latestCreatedRevision : before?.['latestReadyRevision'];
  return { ...outcome, fields: { ...outcome.fields, latestCreatedRevision, latestReadyRevision } };
}
