// Google fills in values that a state may lack, and a state has zeros that a response may lack. Neither is a change.
import { expect, test } from 'vitest';
import { ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { READER, reportBeside, stateOf, stored } from '../../../support/scenes/terraform-states.ts';

const project = 'acme-shop';

async function open() {
  const services = ['run.googleapis.com', 'compute.googleapis.com', 'storage.googleapis.com'];
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG, services }] } });
  cloud.writeText('.config/infra/config.yaml', READER);
  return cloud;
}

test("a Cloud Run service's default CPU is no drift from a state that has only its memory", async () => {
  const cloud = await open();
  const [location, limits] = ['europe-west1', { memory: '2Gi' }];
  const services = `projects/${project}/locations/${location}/services`;
  const template = { containers: [{ image: 'nginx', resources: { limits } }] };
  await cloud.outOfBand('POST', `/v2/${services}?serviceId=web`, { template }, 'run');
  const containers = [{ image: 'nginx', resources: [{ limits }] }];
  const service = { id: `${services}/web`, project, location, name: 'web', template: [{ containers }] };
  const report = await reportBeside(
    cloud,
    'drift --from-terraform -',
    stateOf([stored('cloud_run_v2_service.web', service)]),
  );
  expect(report.resources).toMatchObject([{ drift: 'in_sync' }]);
});

test("an imported CDN policy's age of 0 for signed URLs is no update", async () => {
  const cloud = await open();
  const buckets = `projects/${project}/global/backendBuckets`;
  await cloud.outOfBand('POST', `/storage/v1/b?project=${project}`, { name: 'acme-static' }, 'storage');
  await cloud.outOfBand('POST', `/compute/v1/${buckets}`, {
    name: 'static',
    bucketName: 'acme-static',
    enableCdn: true,
  });
  const cdn_policy = [{ cache_mode: 'CACHE_ALL_STATIC', signed_url_cache_max_age_sec: 0 }];
  const backend = { id: `${buckets}/static`, project, name: 'static', bucket_name: 'acme-static', enable_cdn: true };
  const state = stateOf([stored('compute_backend_bucket.static', { ...backend, cdn_policy })]);
  const report = await reportBeside(cloud, 'import --no-short --from-terraform - --live --stack prod', state);
  expect(report.plan).toMatchObject({ steps: 1, differing: [] });
});
