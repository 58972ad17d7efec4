import { describe, expect, test } from 'vitest';
import { open, P, refused, STRICT } from '../support.ts';

describe('a service perimeter', () => {
  const name = 'accessPolicies/1001/servicePerimeters/data';
  const rules = (list: string, ...titles: string[]) => ({ status: { [list]: titles.map((title) => ({ title })) } });
  const listing = (resource: string) => ({ resources: [resource] });

  // Each rule is from Google's reference of `accessPolicies.servicePerimeters`.
  test.each([
    ['its number', { status: listing(P) }, { status: listing('projects/555') }],
    [
      'its number',
      { status: listing('projects/5a') },
      { status: listing(`//compute.googleapis.com/${P}/global/networks/n`) },
    ],
    ['unique', rules('ingressPolicies', 'ci', 'ci'), rules('ingressPolicies', 'ci', 'cd')],
    ['unique', rules('egressPolicies', 'ci', 'ci'), rules('egressPolicies', 'ci', 'cd')],
    ['dry_run_spec', { spec: listing('projects/555') }, { spec: listing('projects/555'), useExplicitDryRunSpec: true }],
  ])('is refused with "%s" for %j', async (words, bad, good) => {
    const { access } = await open(STRICT);
    const create = (fields: object) => access('POST accessPolicies/1001/servicePerimeters', { name, ...fields });
    const update = (fields: object) => access(`PATCH ${name}?updateMask=${Object.keys(fields)}`, fields);
    expect(await create(bad)).toEqual(refused(words));
    await create({ title: 'Data' });
    expect(await update(bad)).toEqual(refused(words));
    await update(good);
    expect(await access(`GET ${name}`)).toMatchObject({ title: 'Data', ...good });
  });
});
