import { listOf } from '../../../../core/values/value.ts';
import { amountOf } from '../../generic/model/common-rules.ts';
import type { Derivation } from '../../generic/model/kind-rules.ts';

const PROBE_PORTS = ['startupProbe', 'livenessProbe', 'readinessProbe'].flatMap((probe) =>
  ['tcpSocket', 'httpGet', 'grpc'].map((action) => `template.containers.${probe}.${action}.port`),
);

const SERVING_PORT: Derivation = { from: 'template.containers.ports.containerPort', value: (port = 8080) => port };

/** An instance with less than one processor takes one request at a time. */
const CONCURRENCY: Derivation = {
  from: 'template.containers.resources.limits.cpu',
  value: (cpu = 1, { containers }) => {
    const processors = listOf(containers).length > 1 ? 1 : amountOf(cpu);
    return Number.isNaN(processors) ? undefined : processors < 1 ? 1 : 80;
  },
};

/** The values that Google fills in from a service's containers. */
export const DERIVED = {
  ...Object.fromEntries(PROBE_PORTS.map((path) => [path, SERVING_PORT])),
  'template.maxInstanceRequestConcurrency': CONCURRENCY,
};
