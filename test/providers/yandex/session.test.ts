import { describe, expect, it } from 'vitest';
import { cloudOf, idOf, run, targetOf } from './support/cloud.ts';
import { address, declared, linked, network, stepOf, subnet } from './support/steps.ts';

it('reads each list at most once per session, however many steps need it', async () => {
  const cloud = await cloudOf();
  const session = cloud.provider.openSession();
  const { declarations } = linked([network(), subnet(), network({ name: 'b' }, { address: 'b' })]);
  for (const declaration of declarations.values()) await session.observe(targetOf(declaration));
  expect(cloud.fake.commands()).toHaveLength(2);
});

describe('reads of a playbook', () => {
  it('list, get and discover', async () => {
    const cloud = await cloudOf();
    const id = idOf(await run(cloud, [network(), subnet(), address()]), 'network');
    const session = cloud.provider.openSession();
    const read = (step: ReturnType<typeof stepOf>) => {
      const declaration = declared(step);
      return session.read(declaration, declaration.desired);
    };
    expect(await read(stepOf('l', 'vpc.subnet.list'))).toMatchObject({
      kind: 'done',
      resource: { resources: [{ name: 'gateway-subnet' }] },
    });
    expect(await read(stepOf('g', 'vpc.network.get', { id }))).toMatchObject({
      kind: 'done',
      resource: { id, kind: 'network' },
    });
    const all = await read(stepOf('d', 'inventory.discover'));
    expect(all.kind === 'done' && JSON.stringify(all.resource)).toContain('gateway-address');
  });
});
