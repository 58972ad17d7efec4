import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { COMPUTE_DEFAULTS } from '../../../../../src/providers/google/services/compute/defaults.ts';
import { isDefault } from '../support/defaults.ts';

const WEB = { name: 'zones/z/instances/web' };
const SHIELDED = { enableVtpm: true, enableIntegrityMonitoring: true };

test.each<[string, Json, JsonObject, boolean]>([
  ['deviceName', 'persistent-disk-0', { boot: true }, true],
  ['deviceName', 'persistent-disk-0', {}, false],
  ['diskName', 'web', WEB, true],
  ['diskName', 'data', WEB, false],
  ['shieldedInstanceConfig', { ...SHIELDED, enableSecureBoot: false }, {}, true],
  ['shieldedInstanceConfig', { ...SHIELDED, enableSecureBoot: true }, {}, false],
])("a short import leaves out a machine's %s at %j in %j: %s", (path, value, around, expected) => {
  expect(isDefault(COMPUTE_DEFAULTS['compute.instances'], path, value, around)).toBe(expected);
});
