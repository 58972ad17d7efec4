import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { RUN_DEFAULTS } from '../../../../../src/providers/google/services/run/defaults.ts';
import { isDefault } from '../support/defaults.ts';

const service = (...cpus: string[]) => ({
  template: { containers: cpus.map((cpu) => ({ resources: { limits: { cpu } } })) },
});
const PORTS = [{ name: 'http1', containerPort: 8080 }];
const PROBE = { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port: 8080 } };

test.each<[string, Json, JsonObject, boolean]>([
  ['ports', PORTS, service('1'), true],
  ['ports', PORTS, service('1', '1'), false],
  ['ports', [{ name: 'h2c', containerPort: 8080 }], service('1'), false],
  ['startupProbe', PROBE, { ports: PORTS }, true],
  ['startupProbe', PROBE, { ports: [{ containerPort: 3000 }] }, false],
  ['maxInstanceRequestConcurrency', 80, service('1000m'), true],
  ['maxInstanceRequestConcurrency', 80, service('2'), false],
  ['maxInstanceRequestConcurrency', 10, service('1'), false],
])('a short import leaves out %s at %j in %j: %s', (path, value, around, expected) => {
  expect(isDefault(RUN_DEFAULTS['run.services'], path, value, around)).toBe(expected);
});
