import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { confirmed, driftDocument } from '../../support/cloud/ownership.ts';
import { BOTH, review, viewer, write } from '../support/two-playbooks.ts';

describe('a grant that two playbooks declare', () => {
  async function shared(): Promise<Cloud> {
    const cloud = await openCloudInside();
    cloud.writeText('infra.yaml', BOTH);
    write(cloud, 'shop', viewer('ops'));
    write(cloud, 'blog', viewer('ops'), viewer('editors'));
    await cloud.confirm('apply', 'shop.yaml');
    await cloud.confirm('apply', 'blog.yaml');
    return cloud;
  }

  it('outlasts the destroy of one, and goes once only the other declares it', async () => {
    const cloud = await shared();
    const { done } = await confirmed(cloud, 'destroy', 'blog.yaml');
    expectExit(done, 2);
    expect(stepAt(done.document, 'ops').held).toBe('declared by shop');
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual(['group:ops@acme.example']);
    write(cloud, 'blog', viewer('editors'));
    expectExit((await confirmed(cloud, 'destroy', 'shop.yaml')).done, 0);
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual([]);
  });

  it('is held as declared, and not as protected, since lifting the protection would not free it', async () => {
    const cloud = await shared();
    write(cloud, 'blog', viewer('ops', { protect: true }), viewer('editors'));
    await cloud.confirm('apply', 'blog.yaml');
    const { done } = await confirmed(cloud, 'destroy', 'blog.yaml');
    expect(stepAt(done.document, 'ops').held).toBe('declared by shop');
    expect(JSON.stringify(done.document)).not.toContain('protect: false');
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual(['group:ops@acme.example']);
  });

  it('outlasts that destroy also while the other playbook does not load', async () => {
    const cloud = await shared();
    cloud.writeText('shop.yaml', 'workflow: [');
    await confirmed(cloud, 'destroy', 'blog.yaml');
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual(['group:ops@acme.example']);
  });
});

it("an everyday plan and drift load none of the stack's other playbooks", async () => {
  const cloud = await openCloudInside();
  cloud.writeText('infra.yaml', BOTH);
  write(cloud, 'shop', viewer('ops'));
  write(cloud, 'blog', viewer('web'));
  await cloud.confirm('apply', 'blog.yaml');
  await cloud.confirm('apply', 'shop.yaml');
  // Whoever parses or loads this reports an error.
  cloud.writeText('blog.yaml', `${cloud.readText('blog.yaml')}\ndata: [`);
  write(cloud, 'shop', viewer('ops'), viewer('new'));
  expect((await review(cloud, 'plan', 'shop.yaml')).diagnostics).toEqual([]);
  expect(JSON.stringify((await driftDocument(cloud, 'shop.yaml')).document)).not.toMatch(/_PLAYBOOK/);
  write(cloud, 'shop', viewer('new'));
  expect(codesOf((await review(cloud, 'plan', 'shop.yaml')).diagnostics)).toEqual(['OTHER_PLAYBOOK_INVALID']);
});
