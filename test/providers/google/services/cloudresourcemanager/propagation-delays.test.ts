import { expect, it } from 'vitest';
import { answer, explains, noTopics, project } from '../../support/propagation-delays.ts';

it.each([
  ['denies the caller', noTopics],
  ['misses the project', answer('compute', 404, "The resource 'projects/acme-shop' was not found")],
])('a refusal that %s waits for the new project', (_, refused) => {
  expect(explains(refused, [project])).toBe('the new project acme-shop');
});

it.each([
  ['the region is misspelt', answer('run', 403, 'Location europe-wset1 is not found or access is unauthorized.')],
  ['the step is in another project', { ...noTopics, project: 'acme-logs' }],
  [
    "it is about another project's resource",
    answer('compute', 403, "Required 'compute.networks.use' permission for 'projects/acme-hub/global/networks/main'"),
  ],
])('a refusal is final where %s', (_, refused) => {
  expect(explains(refused, [project])).toBeNull();
});
