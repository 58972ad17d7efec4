import { expect, test } from 'vitest';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { isLeftOut } from '../support/defaults.ts';

const service = (...cpus: string[]) => ({
  template: { containers: cpus.map((cpu) => ({ resources: { limits: { cpu } } })) },
});
const PORTS = [{ name: 'http1', containerPort: 8080 }];
const PROBE = { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port: 8080 } };

test.each<[string, Json, JsonObject, boolean]>([
  ['template.containers.ports', PORTS, service('1'), true],
  ['template.containers.ports', PORTS, service('1', '1'), false],
  ['template.containers.ports', [{ name: 'h2c', containerPort: 8080 }], service('1'), false],
  ['template.containers.startupProbe', PROBE, { ports: PORTS }, true],
  ['template.containers.startupProbe', PROBE, { ports: [{ containerPort: 3000 }] }, false],
  ['template.maxInstanceRequestConcurrency', 80, service('1000m'), true],
  ['template.maxInstanceRequestConcurrency', 80, service('2'), false],
  ['template.maxInstanceRequestConcurrency', 10, service('1'), false],
])('a short import leaves out %s at %j in %j: %s', (path, value, around, expected) => {
  expect(isLeftOut('run.services', path, value, around)).toBe(expected);
});
