import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { planSteps } from '../../../support/cloud/outcomes.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';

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
const metric = (id: string, step = 'metric') =>
  google(step, 'logging.metrics.ensure', { name: `${PROJECT}/metrics/${id}`, filter: 'severity>=ERROR' });
const alertOn = (condition: object, step = 'alert') =>
  google(step, 'monitoring.alertPolicies.ensure', {
    parent: PROJECT,
    displayName: step,
    combiner: 'OR',
    conditions: [{ displayName: 'high', ...condition }],
  });
const above = (type: string) => ({
  conditionThreshold: { filter: `metric.type = "${type}"`, comparison: 'COMPARISON_GT', duration: '60s' },
});
const ERRORS = 'logging.googleapis.com/user/errors';

async function dependenciesIn(steps: readonly Step[]) {
  const plan = await planSteps(await openProject(), steps);
  return Object.fromEntries(plan.steps.map((step) => [step.address, step.depends_on]));
}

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

describe('metrics that a query names', () => {
  it('come first, in each language', async () => {
    const custom = 'custom.googleapis.com/shop/orders';
    const promql = 'rate(logging_googleapis_com:user_slow_requests_count[5m]) > 1';
    const found = await dependenciesIn([
      metric('errors'),
      metric('slow-requests', 'slow'),
      google('custom', 'monitoring.metricDescriptors.ensure', {
        name: `${PROJECT}/metricDescriptors/${custom}`,
        metricKind: 'GAUGE',
        valueType: 'INT64',
      }),
      alertOn(above(ERRORS), 'filter'),
      alertOn(above(`${ERRORS}_elsewhere`), 'other'),
      alertOn(above(custom), 'orders'),
      alertOn({ conditionMonitoringQueryLanguage: { query: `fetch global::${ERRORS} | every 1m` } }, 'mql'),
      alertOn({ conditionPrometheusQueryLanguage: { query: promql } }, 'promql'),
    ]);
    expect(found).toMatchObject({
      filter: ['metric'],
      other: [],
      orders: ['custom'],
      mql: ['metric'],
      promql: ['slow'],
    });
  });

  it('are not pruned while an alert has them, and go after it', async () => {
    const cloud = await openProject();
    await applySteps(cloud, [metric('errors'), alertOn(above(ERRORS))]);
    expect((await planSteps(cloud, [alertOn(above(ERRORS))], '--prune')).summary.held).toBe(1);
    const plan = await planSteps(cloud, [metric('other', 'other')], '--prune');
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest, '--prune'), 0);
    expect(cloud.writes.map((write) => write.split('/')[4])).toEqual(['metrics', 'alertPolicies', 'metrics']);
  });

  it('are waited for up to ten minutes, and a mistyped one is not', async () => {
    const seed = { projects: [{ projectId: 'acme-logs', parent: 'organizations/123456789012' }] };
    const knobs = { metricSeconds: 590, strictResources: false, enforceQuotaProject: false };
    const cloud = await openRealisticCloud({ seed, knobs });
    const typo = alertOn(above(`${ERRORS}s`), 'typo');
    cloud.write({ steps: [metric('errors'), alertOn(above(ERRORS)), { ...typo, depends_on: ['metric'] }] });
    const { report } = await cloud.converge();
    expect(['alert', 'typo'].map((step) => stepAt(report, step).outcome)).toEqual(['changed', 'failed']);
    const posts = cloud.emulator.requests.filter(({ method }) => method === 'POST');
    const countOf = (title: string) => posts.filter(({ body }) => JSON.stringify(body).includes(`"${title}"`)).length;
    expect(countOf('typo')).toBe(1);
    expect(countOf('alert')).toBeGreaterThan(10);
  });
});
