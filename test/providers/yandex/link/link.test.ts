import { describe, expect, it } from 'vitest';
import type { Step } from '../../../../src/core/steps/step.ts';
import { address, declared, FOLDER, gateway, linked, network, said, stepOf } from '../support/steps.ts';

const OTHER_FOLDER = 'b1gexamplefolder0002';
const twin = (more: Partial<Step> = {}, name = 'gateway-network') =>
  stepOf('twin', 'vpc.network.ensure', { name }, more);

it('reports two resources of one kind and name once, with both positions', () => {
  const [one, two] = [network(), twin()];
  const { diagnostics } = linked([one, two]);
  expect(diagnostics).toMatchObject([
    { code: 'INVALID_VALUE', address: 'twin', source: { line: two.source.line, column: 10 } },
  ]);
  const [place, other] = [one, two].map(({ source }) => `p.yaml:${source.line}:10`);
  expect(said(diagnostics)).toContain(`network at ${place} and twin at ${other} both name their network`);
});

it('reports duplicates across stacks too, and each further one', () => {
  const third = stepOf('third', 'vpc.network.ensure', { name: 'gateway-network' });
  expect(linked([network(), twin({ stack: 'other' })]).diagnostics).toHaveLength(1);
  expect(linked([network(), twin(), third]).diagnostics.map((item) => item.address)).toEqual(['twin', 'third']);
});

const FINE: readonly (readonly [what: string, steps: readonly Step[]])[] = [
  ['of two kinds', [network({ name: 'same' }), address({ name: 'same' })]],
  ['in two folders', [network(), twin({ settings: { folder_id: OTHER_FOLDER } })]],
  ['of which one is held', [network(), twin({ dryRun: true })]],
  ['of which one is looked at alone', [network(), twin({ reconcile: 'report' })]],
  ['of one resource declared twice', [network(), twin({ logicalId: 'network' })]],
  ['that are different', gateway()],
];

it.each(FINE)('accepts names %s', (_what, steps) => {
  expect(said(linked(steps).diagnostics)).toBe('');
});

describe('logical ids', () => {
  const urnOf = (step: ReturnType<typeof network>) => declared(step).urn?.split('/').at(-1);

  it('are derived from the address, or taken as written', () => {
    expect(urnOf(network({}, { address: 'My_Net[eu 1]' }))).toBe('my-net-eu-1');
    expect(urnOf(network({}, { logicalId: 'my_net' }))).toBe('my_net');
  });

  it('may not be longer than a label', () => {
    expect(said(linked([network({}, { address: 'n'.repeat(64) })]).diagnostics)).toContain('64 characters');
  });

  it('may not collide, whatever the kinds are', () => {
    const twin = address({ name: 'x' }, { address: 'n', logicalId: 'network' });
    expect(said(linked([network(), twin]).diagnostics)).toContain('the same logical id "network"');
    const slug = network({ name: 'b' }, { address: 'a_b' });
    expect(linked([slug, network({ name: 'c' }, { address: 'a-b' })]).diagnostics).toHaveLength(1);
  });

  it('may be the same in two stacks', () => {
    expect(
      linked([network(), network({ name: 'b' }, { address: 'network2', logicalId: 'network', stack: 'b' })])
        .diagnostics,
    ).toEqual([]);
  });
});

describe('deletes', () => {
  it('go from machines to networks', () => {
    const steps = ['network', 'subnet', 'instance'].map((kind) =>
      stepOf(`drop_${kind}`, `${kind === 'instance' ? 'compute' : 'vpc'}.${kind}.delete`, {}, { logicalId: kind }),
    );
    const { declarations, diagnostics } = linked(steps);
    expect(diagnostics).toEqual([]);
    expect(declarations.get('drop_network')).toMatchObject({
      dependsOn: [],
      after: ['drop_subnet'],
      mayUse: ['drop_subnet'],
    });
    expect(declarations.get('drop_subnet')).toMatchObject({ after: ['drop_instance'] });
    expect(declarations.get('drop_instance')).toMatchObject({ dependsOn: [], after: [], mayUse: [] });
    expect(declarations.get('drop_subnet')?.urn).toBe(`yandex:vpc:subnet:${FOLDER}/acme/gateway/subnet`);
  });

  it("follow the playbook's explicit order even if it is the reverse", () => {
    const first = stepOf('n', 'vpc.network.delete', {}, { logicalId: 'n' });
    const second = stepOf('i', 'compute.instance.delete', {}, { logicalId: 'i', dependsOn: ['n'] });
    expect(linked([first, second]).declarations.get('n')).toMatchObject({ dependsOn: [], after: [] });
  });
});

describe('reads of a playbook', () => {
  it('come after earlier steps that change their resources', async () => {
    const { declarations } = linked([
      network(),
      address(),
      stepOf('l', 'vpc.network.list'),
      stepOf('d', 'inventory.discover'),
    ]);
    expect(declarations.get('l')?.dependsOn).toEqual(['network']);
    expect(declarations.get('d')?.dependsOn).toEqual(['network', 'address']);
  });
});
