import { objectsAt } from '../../../../core/value-paths.ts';
import { objectOf, textAt } from '../../../../core/values/value.ts';
import { type Combination, type Combinations, isSeen, keysOf, mayName } from '../../definition/refused-combinations.ts';
import { editionOf } from './fields.ts';

const ENTERPRISE_TIER = /^db-(f1-micro|g1-small|custom-)/;

const editionOfTier: Combination = (instance) => {
  const { tier, edition } = objectOf(instance['settings']);
  if (!ENTERPRISE_TIER.test(String(tier)) || editionOf(instance) !== 'ENTERPRISE_PLUS') return [];
  const why = edition ? '' : `, which is the default for ${instance['databaseVersion']},`;
  const detail = `The edition ENTERPRISE_PLUS${why} has no tier ${tier}.`;
  return [{ path: ['settings', 'tier'], detail, hint: 'write edition: ENTERPRISE under settings' }];
};

const CONNECTION = 'servicenetworking.services.connections';

const privateConnection: Combination = (_, neighbours) => {
  const path = keysOf('settings.ipConfiguration.privateNetwork');
  const [network] = neighbours.namedAt(path);
  if (network === undefined || !isSeen(network)) return [];
  const peerings = objectsAt(objectOf(network.live?.resource), 'peerings').map((one) => textAt(one, 'name'));
  const isConnected =
    peerings.some((name) => /^(servicenetworking|cloudsql)-/.test(name)) ||
    neighbours.ofKind(CONNECTION).some((one) => mayName(one, 'network', network));
  if (isConnected) return [];
  const detail = `"${path.join('.')}" needs a private services connection, and no step declares one for the network of step "${network.step.address}".`;
  return [{ path, detail, hint: `unless that network has one already, add a google.${CONNECTION}.ensure step for it` }];
};

export const combinations: Combinations = { 'sqladmin.instances': [editionOfTier, privateConnection] };
