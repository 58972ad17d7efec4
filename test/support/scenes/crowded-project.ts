// A project that no tool has ever managed, with far more grants than resources.
import { type Cloud, ORG, openCloudInside, TOKEN } from '../cloud/google.ts';
import { leaving, ORDERS } from './old-project.ts';
import { byHand, SHOP } from './watching.ts';

const numbers = (length: number) => Array.from({ length }, (_, at) => at + 1);
const people = (length: number) => numbers(length).map((number) => `user:person-${number}@acme.example`);

export const PUBLIC_BUCKETS = numbers(17).map((number) => `acme-releases-${number}`);
const PRIVATE_BUCKETS = numbers(15).map((number) => `acme-staging-${number}`);

const TEAM = { role: 'roles/storage.admin', members: people(4) };
const EVERYBODY = { role: 'roles/storage.objectViewer', members: ['allUsers'] };
const READERS = { role: 'roles/pubsub.viewer', members: people(3) };

/** The project's 41 grants. */
export const PROJECT_BINDINGS = [
  { role: 'roles/viewer', members: people(40) },
  { role: 'roles/iam.securityAdmin', members: ['user:mallory@acme.example'] },
];

/** 80 unmanaged resources with 270 grants: the project, 32 buckets, 28 topics, 18 disks and four SSH keys as one. */
export async function openCrowdedProject(open = openCloudInside): Promise<Cloud> {
  const cloud = await open({
    tokens: {
      [TOKEN]: { name: 'user:ci@acme.example', permissions: '*' },
      bob: { name: 'user:bob@acme.example', permissions: '*' },
    },
    seed: { projects: [{ projectId: 'acme-shop', number: '4200', parent: ORG }] },
  });
  const { bucket, topic, disk } = leaving(cloud);
  const send = (call: string, body: object) => byHand(cloud, 'bob', call, body);
  await send(`POST cloudresourcemanager v3/${SHOP}:setIamPolicy`, { policy: { bindings: PROJECT_BINDINGS } });
  for (const name of [...PRIVATE_BUCKETS, ...PUBLIC_BUCKETS]) {
    await bucket(name);
    const bindings = PUBLIC_BUCKETS.includes(name) ? [TEAM, EVERYBODY] : [TEAM];
    await send(`PUT storage storage/v1/b/${name}/iam`, { bindings });
  }
  for (const number of numbers(28)) {
    await topic(`feed-${number}`);
    await send(`POST pubsub v1/${SHOP}/topics/feed-${number}:setIamPolicy`, { policy: { bindings: [READERS] } });
  }
  for (const number of numbers(18)) await disk(`build-${number}`, { sizeGb: `${50 * number}` });
  const items = [{ key: 'ssh-keys', value: numbers(4).map(sshKeyLine).join('\n') }];
  await send(`POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, { items });
  cloud.declare([ORDERS]);
  return cloud;
}

export function sshKeyLine(number: number): string {
  const key = Buffer.concat([Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20'), Buffer.alloc(32, number)]);
  return `person-${number}:ssh-ed25519 ${key.toString('base64')}`;
}

export const SEARCH = `orphans playbook.yaml --unmanaged --from ${SHOP}`;
