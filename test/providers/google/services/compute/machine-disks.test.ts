import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import {
  whyNoRestart,
  withMachineDisks,
  withoutInitializeParams,
  withTemplateDisks,
} from '../../../../../src/providers/google/services/compute/machine-disks.ts';

const SSD = { type: 'SCRATCH' };
const request = (body: JsonObject) =>
  ({ service: 'compute', method: 'POST', path: 'projects/landing-zones/zones/z/instances', body }) as const;
const completed = (diskType: string) => [{ boot: true }, { ...SSD, autoDelete: true, initializeParams: { diskType } }];

test('the first disk boots, and a local SSD gets its type and goes with the machine', () => {
  const disks = [{}, SSD];
  expect(withMachineDisks(request({ disks }), {}).body).toEqual({ disks: completed('zones/z/diskTypes/local-ssd') });
  expect(withTemplateDisks(request({ properties: { disks } }), {}).body).toEqual({
    properties: { disks: completed('local-ssd') },
  });
});

test.each([{ disks: [{}, { boot: true }] }, { disks: [{}], sourceMachineImage: 'web' }])(
  '%j is sent as it is',
  (body) => {
    expect(withMachineDisks(request(body), {}).body).toEqual(body);
  },
);

test('an update has no initializeParams', () => {
  const update = request({ disks: [{ source: 'a', initializeParams: { diskSizeGb: 10 } }] });
  expect(withoutInitializeParams(update, {}).body).toEqual({ disks: [{ source: 'a' }] });
});

test.each<[JsonObject, JsonObject, boolean]>([
  [{}, {}, true],
  [SSD, {}, false],
  [SSD, { discardLocalSsd: false }, true],
  [{ diskEncryptionKey: { sha256: 'a' } }, { discardLocalSsd: true }, false],
  [{ diskEncryptionKey: { kmsKeyName: 'k' } }, {}, true],
])('a machine with the disk %j and the options %j can be restarted: %s', (disk, options, expected) => {
  expect(whyNoRestart({ disks: [disk] }, options) === null).toBe(expected);
});
