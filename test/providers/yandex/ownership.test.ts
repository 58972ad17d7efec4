import { describe, expect, it } from 'vitest';
import { hasLabels } from '../../../src/providers/yandex/ownership.ts';
import { cloudOf, run } from './support/cloud.ts';
import { network } from './support/steps.ts';

describe('the gateway', () => {
  it('has labels that name its owner and the write that created it', async () => {
    const cloud = await cloudOf();
    const [made] = await run(cloud, [network()]);
    expect(made?.result).toMatchObject({
      kind: 'done',
      resource: {
        name: 'gateway-network',
        kind: 'network',
        labels: {
          'managed-by': 'infra',
          'infra-project': 'acme',
          'infra-stack': 'gateway',
          'infra-owner': 'platform',
          'infra-resource': 'network',
          'infra-operation': 'a'.repeat(32),
        },
      },
    });
  });
});

it('an empty label selector matches nothing', () => {
  expect(hasLabels({ a: 'b' }, { a: 'b' })).toBe(true);
  expect(hasLabels({ a: 'b' }, {})).toBe(false);
  expect(hasLabels({}, { a: 'b' })).toBe(false);
});
