import { DEFAULT_ACCOUNT, named, type TerraformRules } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  prefixes: ['cloud_run'],
  types: {
    cloud_run_service: named('run.services', 'projects/{project}/locations/{location}/services/{name}', {
      needsLive: true,
    }),
  },
  // The first API has its own form of names.
  idAsName: (id) => id.replace(/^(locations\/[^/]+)\/namespaces(\/[^/]+)/, 'projects$2/$1'),
  unasked: {
    run: {
      chosen: '.client .clientVersion template.revision',
      defaults: {
        launchStage: 'GA',
        ingress: 'INGRESS_TRAFFIC_ALL',
        traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }],
        serviceAccount: DEFAULT_ACCOUNT,
        '.template.timeout': '300s',
        '.template.template.timeout': '600s',
        maxInstanceRequestConcurrency: 80,
        maxRetries: 3,
        taskCount: 1,
        'ports.name': 'http1',
        resources: { cpuIdle: true, limits: { cpu: '1000m', memory: '512Mi' } },
        startupProbe: { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port: 8080 } },
      },
    },
  },
  nameResult: { field: 'name' },
  sameAsNoValue: /(gpuZonalRedundancyDisabled|useDefault|manualInstanceCount)=/,
  meantWhenZero: (path, block) => path.endsWith('manualInstanceCount') && block['scaling_mode'] === 'MANUAL',
};
