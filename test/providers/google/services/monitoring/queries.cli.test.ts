import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { planSteps } from '../../../../support/cloud/outcomes.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { dependenciesIn } from '../../support/dependencies.ts';

const ERRORS = 'logging.googleapis.com/user/errors';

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
