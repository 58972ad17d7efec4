import { describe, expect, it } from 'vitest';
import { hasLabels, ownershipLabels, standingOf } from '../../../src/providers/yandex/ownership-labels.ts';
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

describe("the standing of a resource's labels", () => {
  const owner = { folderId: 'b1g', project: 'acme', stack: 'shop', owner: 'platform', logicalId: 'net' };
  const own = ownershipLabels(owner);

  it.each<[string, string, Record<string, string>]>([
    ['ours', 'all match', { ...own, team: 'web' }],
    ['partly', 'some are missing', { 'managed-by': 'infra', 'infra-stack': 'shop' }],
    ['unlabelled', "none is infra's", { team: 'web' }],
    ['sibling', 'only the logical id differs', { ...own, 'infra-resource': 'other' }],
    ['foreign', 'the logical id differs and others are missing', { 'infra-resource': 'other' }],
    ['foreign', 'the stack differs', { ...own, 'infra-stack': 'other' }],
    ['foreign', 'the owner differs', { ...own, 'infra-owner': 'other' }],
    ['foreign', 'another tool manages it', { 'managed-by': 'terraform' }],
  ])('is %s if %s', (standing, _, labels) => {
    expect(standingOf(labels, owner)).toBe(standing);
  });

  it('takes any owner where the log has recorded none', () => {
    expect(standingOf(own, { ...owner, owner: '' })).toBe('ours');
  });
});
