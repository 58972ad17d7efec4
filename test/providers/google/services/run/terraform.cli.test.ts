import { expect, test } from 'vitest';
import { liveSteps, project, resource } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const region = 'europe-west1';

const SERVICE = {
  name: `${P}/locations/${region}/services/web`,
  annotations: { team: 'shop' },
  template: {
    timeout: '60s',
    maxInstanceRequestConcurrency: 10,
    scaling: { maxInstanceCount: 5 },
    containers: [
      {
        image: 'images/app',
        resources: { limits: { cpu: '1' } },
        env: [{ name: 'KEY', valueSource: { secretKeyRef: { secret: 'key', version: '2' } } }],
      },
    ],
  },
};
const SECRET_VARIABLE = { name: 'KEY', value_from: [{ secret_key_ref: [{ name: 'key', key: '2' }] }] };

test.each([
  [[], {}, {}, {}],
  [['template.spec.timeout_seconds'], { timeout_seconds: 10 }, {}, {}],
  [['template.spec.containers.working_dir'], {}, { working_dir: '/app' }, {}],
  [['template.spec.containers.resources.requests'], {}, { resources: [{ requests: { cpu: '1' } }] }, {}],
  [['metadata.annotations'], {}, {}, { owner: 'shop' }],
])("--live names %j of Cloud Run's first API, although another field has the value", async (paths, spec, own, more) => {
  const containers = [{ image: 'images/app', env: [SECRET_VARIABLE], resources: [{ limits: { cpu: '1' } }], ...own }];
  const service = resource('cloud_run_service.web', {
    id: `locations/${region}/namespaces/${project}/services/web`,
    metadata: [{ namespace: project, annotations: { team: 'shop', 'run.googleapis.com/ingress': 'all', ...more } }],
    template: [
      {
        metadata: [{ annotations: { 'autoscaling.knative.dev/maxScale': '5' } }],
        spec: [{ timeout_seconds: 60, container_concurrency: 10, containers, ...spec }],
      },
    ],
  });
  const [step] = await liveSteps([service], SERVICE);
  expect(step?.lacks).toEqual(paths.map((path) => expect.stringContaining(`Terraform's ${path},`)));
});
