import { describe, expect, test } from 'vitest';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { EVERYTHING, only, openServices, type Steps, theOne } from '../../../support/yandex-services/steps.ts';
import { DENIED, reportWithText } from '../support/reports.ts';

describe('--grants', () => {
  const steps: Steps = {
    ...only(EVERYTHING, 'account', 'editor', 'reader'),
    secret: ['lockbox.secret', { name: 'app' }],
  };
  const standing = copying(() => openServices(steps));

  test('drift judges a binding that no stack owns by the policies', async () => {
    const cloud = await standing();
    cloud.writeText('infra.yaml', 'policies: [infra/baseline]\n');
    cloud.fake.change(({ grants }) => {
      grants[FOLDER] = [...(grants[FOLDER] ?? []), { role: 'admin', subject: 'userAccount:eve' }];
    });
    const urn = `yandex:iam:grant:resourcemanager_folder/${FOLDER}/admin/userAccount:eve`;
    const { violations } = await reportWithText(cloud, 'drift --grants');
    expect(violations).toContainEqual(expect.objectContaining({ urn, policy: 'no-basic-role' }));
  });

  test.each(['drift', 'orphans'])('%s finds the access bindings that no stack owns', async (verb) => {
    const cloud = await standing();
    expect(await reportWithText(cloud, `${verb} --grants`)).toMatchObject({ code: 0, grants: [], not_checked: [] });
    const { id } = theOne(cloud, 'lockbox secret');
    cloud.fake.change(({ grants }) => {
      grants[id] = [...(grants[id] ?? []), { role: 'viewer', subject: 'system:allUsers' }];
      grants[FOLDER] = [...(grants[FOLDER] ?? []), { role: 'admin', subject: 'userAccount:eve' }];
    });
    const open = { resource: `lockbox_secret/${id}`, role: 'viewer', member: 'system:allUsers' };
    expect(await reportWithText(cloud, `${verb} --grants --who`)).toMatchObject({
      code: 2,
      grants: expect.arrayContaining([
        { ...open, condition: null, changed_by: expect.any(Array) },
        expect.objectContaining({ role: 'admin', member: 'userAccount:eve' }),
      ]),
    });
    expect((await reportWithText(cloud, `${verb} --grants --leave-out userAccount:*`)).grants).toMatchObject([open]);
    expect((await cloud.run([verb, 'playbook.yaml', '--grants'])).stdout).toContain('system:allUsers has viewer');
  });

  test.each(['drift', 'orphans'])('%s names the grants that it has not read', async (verb) => {
    const cloud = await openServices({ ...only(steps, 'secret'), files: ['storage.bucket', { name: 'acme-files' }] });
    cloud.fake.addFaults({ match: 'lockbox secret list-access-bindings', action: DENIED });
    const { code, not_checked } = await reportWithText(cloud, `${verb} --grants`);
    expect([code, not_checked.map(({ reason }: { reason: string }) => reason).sort()]).toEqual([
      verb === 'drift' ? 4 : 0,
      ['unread_policies', 'unsearched_grants'],
    ]);
  });
});
