import { expect, test } from 'vitest';
import { foreignResources, originOf } from '../../../../src/providers/kit/terraform/step-origins.ts';
import { inModule, instanceAt, planOf, shown } from '../../../support/scenes/terraform-plans.ts';

const WORD = 'made-up-word';
const DOCUMENT = planOf({
  resources: [
    shown('google_folder.team'),
    shown('google_folder.hidden', WORD),
    shown('random_password.db', 0, { values: { result: WORD }, sensitive_values: { result: true } }),
    shown('http.page', null, { mode: 'data' }),
  ],
  child_modules: [inModule('module.net["prod"]', [shown('google_compute_network.vpc', 0)])],
});
const originAt = (address: string, suffix?: string) => originOf(instanceAt(DOCUMENT, address), DOCUMENT, suffix);

test('a single resource is no loop, and a suffix tells its steps apart', () => {
  expect(originAt('google_folder.team')).toMatchObject({
    key: 'google_folder.team',
    section: 'Root module',
    loop: null,
  });
  expect(originAt('google_folder.team', 'billing').key).toBe('google_folder.team billing');
});

test("the keys of the module and the block together are the loop's element", () => {
  expect(originAt('module.net["prod"].google_compute_network.vpc[0]')).toMatchObject({
    block: { modules: ['net'], type: 'compute_network', label: 'vpc' },
    section: 'module.net',
    loop: { key: 'each module.net.google_compute_network.vpc ', element: 'prod/0' },
  });
});

test('a secret in an address stays out of all that a playbook shows', () => {
  const { key: _key, ...written } = originAt(`google_folder.hidden["${WORD}"]`);
  expect(JSON.stringify(written)).not.toContain(WORD);
});

test("another provider's resources are foreign, but not its data sources", () => {
  expect(foreignResources(DOCUMENT, ['google'])).toMatchObject([{ block: 'random_password.db', steps: null }]);
});
