import { describe, expect, it } from 'vitest';
import { parseProjectConfig } from '../../../src/playbook/config/project.ts';
import { error, errors, NO_GUARD, projectStep, steps, withDefaults } from '../support.ts';

describe('defaults', () => {
  it("apply to every tool; a step's own key wins; maps merge, lists replace", async () => {
    const [step] = await steps(
      withDefaults(
        '{ stack: a, reconcile: report, input: { labels: { a: 1, b: [1, 2] }, note: d } }',
        projectStep('{ labels: { b: [3], c: 4 } }', 'p', ', reconcile: enforce'),
      ),
    );
    expect(step).toMatchObject({
      stack: 'a',
      reconcile: 'enforce',
      input: { labels: { a: 1, b: [3], c: 4 }, note: 'd' },
    });
  });

  it('auth and endpoint replace as a whole', async () => {
    const text = withDefaults(
      '{ auth: { type: gcp_adc, credential: a, scopes: [s] }, endpoint: { crm: "http://a" } }',
      projectStep('{}', 'p', ', auth: { type: gcp_adc }, endpoint: { billing: "http://b" }'),
    );
    const [step] = await steps(text);
    expect(step?.auth).toEqual({ type: 'gcp_adc', credential: null, scopes: [], token: null, tokenEnv: null });
    expect(step?.endpoint).toEqual({ crm: null, billing: 'http://b/v1', serviceusage: null });
  });

  it('omit keys that a provider or action does not know', async () => {
    const yandex = '  - step: n\n    tool: { kind: provider, action: yandex.vpc.network.ensure, input: { name: n } }\n';
    const found = await steps(
      withDefaults(
        '{ settings: { folder_id: b }, runtime: rest, service: cloudresourcemanager.googleapis.com, input: { description: d, note: n } }',
        projectStep('{}') + yandex,
      ),
    );
    expect(found[0]).toMatchObject({ settings: null, input: { note: 'n' } });
    expect(found[1]).toMatchObject({ settings: { folder_id: 'b' }, input: { name: 'n', description: 'd' } });
  });

  it('report an unknown key or a failing template once', async () => {
    expect(await error(withDefaults('{ reconcil: report }', projectStep('{}', 'a') + projectStep('{}', 'b')))).toMatch(
      /^4:\d+ UNKNOWN_KEY: defaults has no key "reconcil"/,
    );
    expect(
      await errors(withDefaults('{ dry_run: "{{ workload.nope }}" }', projectStep('{}', 'a') + projectStep('{}', 'b'))),
    ).toHaveLength(1);
  });

  it('are null where a step says so', async () => {
    const [step] = await steps(
      withDefaults('{ stack: a, auth: { type: gcp_adc } }', projectStep('{}', 'p', ', auth: null, stack: null')),
    );
    expect(step).toMatchObject({ auth: null, stack: null });
  });

  it("of infra.yaml are overridden by the playbook's", async () => {
    const { config } = await parseProjectConfig(
      '/x/infra.yaml',
      'defaults: { stack: project, reconcile: report, input: { note: p } }\nguard: { require_org: "1" }\n',
    );
    const [step] = await steps(withDefaults('{ stack: playbook }'), { project: config });
    expect(step).toMatchObject({
      stack: 'playbook',
      reconcile: 'report',
      input: { note: 'p' },
      guard: { ...NO_GUARD, requireOrg: '1' },
    });
  });
});
