import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Json, ValueObject } from '../../../../../src/core/values/value.ts';
import { cloudOf, ORG, see } from '../../support/cloud.ts';
import { seed } from '../../support/organization.ts';
import { declared, stepOf } from '../../support/steps.ts';

describe('a condition', () => {
  const bind = (condition: ValueObject) =>
    declared(
      stepOf('s', 'cloudresourcemanager.organizations.iam.ensure_binding', {
        organization: '1',
        role: 'roles/browser',
        member: 'user:A@example.com',
        condition,
      }),
    ).urn;

  it('ends the URN with the shortened SHA-256 of its canonical JSON', () => {
    const canonical = '{"description":"","expression":"true","title":"t"}';
    const hash = createHash('sha256').update(canonical).digest('hex').slice(0, 32);
    expect(bind({ title: 't', expression: 'true' })?.endsWith(`/condition:${hash}`)).toBe(true);
  });

  it('ends the URN with a hash of its parts', () => {
    const urn = bind({ title: 't', expression: 'true' });
    expect(urn).toMatch(
      /^google:iam:binding:organizations\/1\/roles\/browser\/user:a@example\.com\/condition:[0-9a-f]{32}$/,
    );
    expect(bind({ title: 't', expression: 'true', description: '' })).toBe(urn);
    expect(bind({ title: 't', expression: 'false' })).not.toBe(urn);
  });
});

const grant = (role: string, member = 'user:a@example.com', more: Record<string, Json> = {}) =>
  stepOf(role, 'cloudresourcemanager.organizations.iam.ensure_binding', { organization: ORG, role, member, ...more });

describe('a grant', () => {
  const condition = { title: 'until', expression: 'request.time < timestamp("2030-01-01T00:00:00Z")' };
  const withPolicy = (bindings: Json) => ({ seed: { ...seed, policies: [{ resource: ORG, policy: { bindings } }] } });

  it('is there whatever the case of the member, and is shown as declared', async () => {
    const cloud = await cloudOf(withPolicy([{ role: 'roles/viewer', members: ['user:A@Example.com'] }]));
    expect((await see(cloud, grant('roles/viewer'))).observation).toMatchObject({
      kind: 'present',
      state: 'bound',
      id: null,
      actual: { resource: ORG, role: 'roles/viewer', member: 'user:a@example.com' },
    });
  });

  it('with a condition differs from one without', async () => {
    const cloud = await cloudOf(withPolicy([{ role: 'roles/browser', members: ['user:a@example.com'], condition }]));
    const session = cloud.provider.openSession();
    expect((await see(cloud, grant('roles/browser'), {}, session)).observation).toEqual({ kind: 'absent' });
    expect(
      (await see(cloud, grant('roles/browser', 'user:a@example.com', { condition }), {}, session)).observation,
    ).toMatchObject({ kind: 'present' });
    expect(cloud.emulator.requests).toHaveLength(1);
    expect(cloud.emulator.requests[0]?.body).toEqual({ options: { requestedPolicyVersion: 3 } });
  });

  it('in a policy that lost its conditions is unreadable', async () => {
    const cloud = await cloudOf({
      seed,
      faults: [
        {
          path: 'getIamPolicy',
          action: {
            kind: 'respond',
            status: 200,
            body: { etag: 'BwX=', bindings: [{ role: 'roles/viewer_withcond_00', members: [] }] },
          },
        },
      ],
    });
    expect((await see(cloud, grant('roles/viewer'))).observation).toMatchObject({
      kind: 'unreadable',
      why: { code: 'POLICY_DOWNGRADED' },
    });
  });
});
