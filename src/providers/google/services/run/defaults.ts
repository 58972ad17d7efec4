import { valueAt } from '../../../../core/paths.ts';
import { type JsonObject, jsonEquals, listOf } from '../../../../core/values/value.ts';
import type { DefaultsByKind } from '../../definition/default-values.ts';
import { DEFAULT_ACCOUNT } from '../../definition/field-facts.ts';

const containersOf = (service: JsonObject) => listOf(valueAt(service, 'template.containers'));

export const RUN_DEFAULTS: DefaultsByKind = {
  run: {
    values: {
      launchStage: 'GA',
      ingress: 'INGRESS_TRAFFIC_ALL',
      traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }],
      serviceAccount: DEFAULT_ACCOUNT,
      '.template.timeout': '300s',
      'ports.name': 'http1',
      resources: { cpuIdle: true, limits: { cpu: '1000m', memory: '512Mi' } },
    },
  },
  'run.services': {
    zeros: 'scaling minInstanceCount',
    values: {
      scalingMode: 'AUTOMATIC',
      // Among several containers, the one with a port gets the requests.
      ports: (value, { resource }) =>
        containersOf(resource).length === 1 && jsonEquals(value, [{ name: 'http1', containerPort: 8080 }]),
      startupProbe: (value, { holder }) => {
        const port = valueAt(listOf(holder['ports'])[0], 'containerPort') ?? 8080;
        return jsonEquals(value, { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port } });
      },
      // The default depends on the number of CPUs.
      maxInstanceRequestConcurrency: (value, { resource }) =>
        value === 80 &&
        containersOf(resource).every((one) => /^(1|1000m)$/.test(String(valueAt(one, 'resources.limits.cpu') ?? 1))),
    },
  },
  'run.jobs': { zeros: 'parallelism', values: { resources: { limits: { cpu: '1000m', memory: '512Mi' } } } },
};
