import { describeEdits, fixed } from '../support/verdicts.ts';

describeEdits('redis.instances', [
  ...fixed('tier', 'authorizedNetwork', 'connectMode', 'locationId', 'alternativeLocationId'),
  ...fixed('transitEncryptionMode', 'customerManagedKey', 'reservedIpRange'),
  ['redisVersion', 'REDIS_6_X', 'REDIS_7_0', 'update'],
  ['redisVersion', 'REDIS_7_2', 'REDIS_7_0', 'fixed'],
  ['authEnabled', null, true, 'update'],
  ['secondaryIpRange', '10.0.0.16/28', 'auto', 'same'],
]);
