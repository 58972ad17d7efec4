import { isObject, type Json, objectAt, stringAt, stringsAt } from '../../json.ts';
import type { Call } from '../wire/route.ts';
import { logWrite, withDeltas } from './writes.ts';

const READS = /^(Get|List|Search|Test|BatchGet)/;

/** Handles a call of an API that has routes of its own, and logs it if it writes. */
export function handleAndLog(call: Call, rpc: string, userAgent: string | undefined, handle: () => Json): Json {
  if (READS.test(rpc) || rpc.endsWith('Lien')) return handle();
  const { world, api, childId } = call;
  const isPolicy = rpc === 'SetIamPolicy';
  const { answer, deltas } = isPolicy
    ? withDeltas(world, world.canonicalName(call.name), handle)
    : { answer: handle(), deltas: undefined };
  const operation = isObject(answer) ? world.state.operations[stringAt(answer, 'name') ?? ''] : undefined;
  const body = isObject(call.body) ? call.body : {};
  const created = stringAt(objectAt({ response: operation?.response }, 'response') ?? {}, 'name');
  const container = rpc === 'CreateProject' ? `projects/${body['projectId']}` : call.id === '' ? created : call.name;
  if (container === undefined) return answer;
  const project = world.projectNamed(container);
  const own = project === undefined ? container : `projects/${project.projectId}`;
  const isBatch = rpc === 'BatchEnableServices';
  logWrite(
    { ...call, userAgent },
    {
      service: api.service,
      verb: isPolicy ? rpc : `${api.rpcService}.${rpc}`,
      name: api.service === 'serviceusage' ? `${own}/services${isBatch ? '' : `/${childId}`}` : own,
      container: world.canonicalName(container),
      ends: operation && (operation.error?.code ?? 0),
      deltas,
      ids: isBatch ? stringsAt(body, 'serviceIds') : undefined,
    },
  );
  return answer;
}
