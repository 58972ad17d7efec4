import { type Json, type JsonObject, nonEmpty, objectAt, objectsAt, stringAt, stringsAt } from '../../../json.ts';
import { invalidArgument, precondition } from '../../wire/errors.ts';
import { answerWrite } from '../operations.ts';
import { type Habits, isStrict, ownerNumber, type StoreRequest, stored, storedBelow, storeKey } from '../request.ts';
import { checkGuard } from '../resources.ts';

const NO_METADATA = { kind: 'compute#metadata', fingerprint: 'AAAAAAAAAAA=' };

function hostOf(service: string, request: StoreRequest) {
  return storedBelow(request, 'projects/').find(([, project]) => stringsAt(project, 'attached').includes(service));
}

/** A project without settings is not stored, so that a destroy leaves the state as it was. */
function hasSettings(project: JsonObject): boolean {
  return project['xpnProjectStatus'] === 'HOST' || objectAt(project, 'commonInstanceMetadata')?.['items'] !== undefined;
}

function projectMethod(request: StoreRequest): Json | undefined {
  const { id, verb, body } = request;
  const project: JsonObject = {
    name: id,
    xpnProjectStatus: 'UNSPECIFIED_XPN_PROJECT_STATUS',
    commonInstanceMetadata: NO_METADATA,
    ...stored(request),
  };
  const attached = stringsAt(project, 'attached');
  const service = stringAt(objectAt(body, 'xpnResource') ?? {}, 'id') ?? '';
  const others = attached.filter((other) => other !== service);
  const write = (fields: JsonObject) =>
    answerWrite({ ...request, name: `${request.name}/global/` }, 'u', () => {
      const changed = { ...project, ...fields };
      if (hasSettings(changed)) request.world.put('resources', storeKey(request), changed);
      else request.world.remove('resources', storeKey(request));
      return {};
    });
  if (verb?.includes('XpnResource') && project['xpnProjectStatus'] !== 'HOST')
    throw invalidArgument(`Invalid resource usage: ''${request.name}' is not a shared VPC host project.'.`);
  switch (verb) {
    case undefined:
      return {
        ...project,
        attached: undefined,
        defaultServiceAccount: `${ownerNumber(request.world, request.name)}-compute@developer.gserviceaccount.com`,
      };
    case 'setCommonInstanceMetadata': {
      checkGuard('fingerprint', body, objectAt(project, 'commonInstanceMetadata') ?? {});
      const items = nonEmpty(objectsAt(body, 'items'));
      return write({ commonInstanceMetadata: { ...NO_METADATA, fingerprint: request.world.nextEtag(), items } });
    }
    case 'enableXpnHost':
      return write({ xpnProjectStatus: 'HOST' });
    case 'disableXpnHost':
      if (attached.length > 0) throw precondition([], 'The host project still has service projects.');
      return write({ xpnProjectStatus: 'UNSPECIFIED_XPN_PROJECT_STATUS' });
    case 'enableXpnResource': {
      const [host = request.name] = hostOf(service, request) ?? [];
      if (isStrict(request) && host !== request.name)
        throw invalidArgument(`The project '${service}' is already attached to the host '${host}'.`);
      return write({ attached: [...others, service] });
    }
    case 'disableXpnResource':
      return write({ attached: others });
    case 'getXpnResources':
      return { resources: attached.map((each) => ({ id: each, type: 'PROJECT' })) };
    case 'getXpnHost':
      return { ...hostOf(id ?? '', request)?.[1], attached: undefined };
    default:
      return undefined;
  }
}

export const COMPUTE_PROJECTS: Habits = { intercept: projectMethod };
