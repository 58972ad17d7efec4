// The cloud of which release 0.13.0 wrote the reports and issues `*-with-leavers`.
import type { Cloud } from '../../support/cloud/google.ts';
import { PROJECT_BINDINGS, sshKeyLine } from '../../support/scenes/crowded-project.ts';
import { byHand, openShop, SHOP, STEPS } from '../../support/scenes/watching.ts';

export const [LEAVER, LEFT, LEFT_TOO] = [
  'user:lea@acme.example',
  'deleted:user:old@acme.example?uid=1',
  'deleted:group:ops@acme.example?uid=2',
];

export function setFurtherOwners(cloud: Cloud, ...members: readonly string[]): Promise<void> {
  const bindings = [...PROJECT_BINDINGS, { role: 'roles/owner', members }];
  return byHand(cloud, 'bob', `POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings } });
}

/** An unmanaged project with 44 grants, four SSH keys and a public bucket. */
export async function openWithLeavers(): Promise<Cloud> {
  const cloud = await openShop(STEPS.slice(1, 2));
  await setFurtherOwners(cloud, LEAVER, LEFT, LEFT_TOO);
  await byHand(cloud, 'bob', 'POST storage storage/v1/b?project=acme-shop', { name: 'acme-open' });
  const bindings = [{ role: 'roles/storage.objectViewer', members: ['allUsers', LEFT] }];
  await byHand(cloud, 'bob', 'PUT storage storage/v1/b/acme-open/iam', { bindings });
  const items = [{ key: 'ssh-keys', value: [1, 2, 3, 4].map(sshKeyLine).join('\n') }];
  await byHand(cloud, 'bob', `POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, { items });
  return cloud;
}
