// Resources that Google enlarges in place, but never shrinks.
import { type JsonObject, objectsAt } from '../../../json.ts';
import { refusal } from '../fields.ts';
import { type Habits, isStrict } from '../request.ts';

const BASIC_TIERS = ['BASIC_HDD', 'BASIC_SSD', 'STANDARD', 'PREMIUM'];

const capacityOf = (instance: JsonObject) => Number(objectsAt(instance, 'fileShares')[0]?.['capacityGb']);

export const FILE_SERVERS: Habits = {
  check: (instance, live = {}, request) => {
    const isBasic = BASIC_TIERS.includes(String(live['tier']));
    if (isStrict(request) && isBasic && capacityOf(instance) < capacityOf(live))
      throw refusal('The capacity of a basic instance cannot decrease.');
  },
};

export const CONNECTORS: Habits = {
  check: (connector, live = {}, request) => {
    const shrinks = ['minInstances', 'maxInstances'].some((limit) => Number(connector[limit]) < Number(live[limit]));
    if (isStrict(request) && shrinks) throw refusal("The number of a connector's instances cannot decrease.");
  },
};
