import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { planSteps } from '../../../support/cloud/outcomes.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { dependenciesIn } from '../support/dependencies.ts';

const PLACE = `${PROJECT}/locations/europe-west1`;
const REGION = `${PROJECT}/regions/europe-west1`;
const EMAIL = 'worker@acme-logs.iam.gserviceaccount.com';

const service = (id: string, template = {}) =>
  google(id, 'run.services.ensure', {
    name: `${PLACE}/services/${id}`,
    template: { containers: [{ image: 'us-docker.pkg.dev/cloudrun/container/hello' }], ...template },
  });
const grant = (step: string, resource: string, role: string, member: string) =>
  google(step, 'iam.bindings.ensure', { resource, role: `roles/${role}`, member });
const invoker = (step: string, id: string, member: string) =>
  grant(step, `//run.googleapis.com/${PLACE}/services/${id}`, 'run.invoker', member);
const groupOf = (id: string) =>
  google(`${id}_group`, 'compute.networkEndpointGroups.ensure', {
    name: `${REGION}/networkEndpointGroups/${id}`,
    networkEndpointType: 'SERVERLESS',
    cloudRun: { service: id },
  });
const backendOn = (id: string) =>
  google('backend', 'compute.backendServices.ensure', {
    name: `${PROJECT}/global/backendServices/web`,
    loadBalancingScheme: 'EXTERNAL_MANAGED',
    backends: [{ group: `${REGION}/networkEndpointGroups/${id}` }],
  });

describe('grants that no field names', () => {
  it('a backend stays with its old service if the new one is refused its grant, also behind an existing group', async () => {
    const cloud = await openProject();
    const both = [service('old'), groupOf('old'), service('new'), groupOf('new')];
    await applySteps(cloud, [...both, backendOn('old')]);
    const plan = await planSteps(cloud, [...both, backendOn('new'), invoker('public', 'new', 'allUsers')]);
    expect(stepAt((await cloud.plan('--target', 'backend')).plan, 'public').change).toBe('skipped');
    const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'not a permitted customer' } };
    cloud.emulator.addFault({ method: 'POST', action: { kind: 'respond', status: 400, body } });
    cloud.resetRequests();
    expect(stepAt((await cloud.apply(plan.digest)).report, 'public').outcome).toBe('failed');
    expect(cloud.writes.filter((write) => write.includes('backendServices'))).toEqual([]);
  });

  it('a caller waits for the grants that let it in, and a workload for those of its account', async () => {
    const job = (step: string, more = {}) =>
      google(step, 'cloudscheduler.jobs.ensure', {
        name: `${PLACE}/jobs/${step}`,
        schedule: '0 * * * *',
        httpTarget: { uri: '{{ steps.api.resource.uri }}', ...more },
      });
    const found = await dependenciesIn([
      google('account', 'iam.serviceAccounts.ensure', { name: `${PROJECT}/serviceAccounts/${EMAIL}` }),
      service('api'),
      service('one', { serviceAccount: EMAIL }),
      service('two', { serviceAccount: '{{ steps.account.resource.email }}' }),
      invoker('public', 'api', 'allUsers'),
      invoker('staff', 'api', 'group:staff@acme.example'),
      invoker('on_one', 'one', `serviceAccount:${EMAIL}`),
      google('logs', 'cloudresourcemanager.projects.iam.ensure_binding', {
        project_id: 'acme-logs',
        role: 'roles/logging.logWriter',
        member: '{{ steps.account.resource.member }}',
      }),
      groupOf('api'),
      job('anonymous'),
      job('signed', { uri: '{{ steps.one.resource.uri }}', oidcToken: { serviceAccountEmail: EMAIL } }),
      google('rule', 'compute.firewalls.ensure', {
        name: `${PROJECT}/global/firewalls/web`,
        allowed: [{ IPProtocol: 'tcp' }],
        sourceRanges: ['10.0.0.0/8'],
        targetServiceAccounts: [EMAIL],
      }),
      google('site', 'storage.buckets.ensure', { name: 'acme-site', project: 'acme-logs', location: 'EU' }),
      grant('readers', 'gs://acme-site', 'storage.objectViewer', 'allUsers'),
      google('cdn', 'compute.backendBuckets.ensure', {
        name: `${PROJECT}/global/backendBuckets/site`,
        bucketName: 'acme-site',
      }),
    ]);
    expect(found).toMatchObject({
      api: [],
      api_group: ['api', 'public', 'staff'],
      anonymous: ['api', 'public'],
      signed: ['account', 'logs', 'on_one', 'one'],
      one: ['account', 'logs'],
      two: ['account', 'logs'],
      rule: ['account'],
      cdn: ['readers', 'site'],
    });
  });
});
