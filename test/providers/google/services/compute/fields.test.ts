import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { isLeftOut } from '../support/defaults.ts';

const WEB = { name: 'zones/z/instances/web' };
const SHIELDED = { enableVtpm: true, enableIntegrityMonitoring: true };

test.each<[string, Json, JsonObject, boolean]>([
  ['disks.deviceName', 'persistent-disk-0', { boot: true }, true],
  ['disks.deviceName', 'persistent-disk-0', {}, false],
  ['disks.initializeParams.diskName', 'web', WEB, true],
  ['disks.initializeParams.diskName', 'data', WEB, false],
  ['shieldedInstanceConfig', { ...SHIELDED, enableSecureBoot: false }, {}, true],
  ['shieldedInstanceConfig', { ...SHIELDED, enableSecureBoot: true }, {}, false],
])("a short import leaves out a machine's %s at %j in %j: %s", (path, value, around, expected) => {
  expect(isLeftOut('compute.instances', path, value, around)).toBe(expected);
});
