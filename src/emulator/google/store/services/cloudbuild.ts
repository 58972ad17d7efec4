import { stringAt } from '../../../json.ts';
import { refusal } from '../fields.ts';
import { type Habits, type Host, isStrict, type StoreRequest, stored } from '../request.ts';

/** Google names a trigger that has no name. */
function freeName(request: StoreRequest): string {
  for (let n = 0; ; n += 1) {
    const name = n === 0 ? 'trigger' : `trigger-${n}`;
    if (stored(request, `${request.name}/${name}`) === undefined) return name;
  }
}

const TRIGGERS: Habits = {
  operations: '',
  names: 'short',
  secondId: 'id',
  mainPath: (name) => name.replace(/^projects\/[^/]+(?=\/triggers)/, '$&/locations/global'),
  id: (trigger, request) => stringAt(trigger, 'name') || freeName(request),
  check: (trigger, _, request) => {
    const account = stringAt(trigger, 'serviceAccount');
    if (isStrict(request) && account && !/^projects\/[^/]+\/serviceAccounts\/[^/]+$/.test(account))
      throw refusal('Request contains an invalid argument.');
  },
  rewrites: (_, request) => ({ id: stored(request)?.['id'] ?? request.world.nextUuid(), resourceName: request.name }),
};

export const CLOUD_BUILD: Host = { operations: 'cud', names: 'number', collections: { triggers: TRIGGERS } };
