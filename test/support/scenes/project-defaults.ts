// What lies around a team's resources in its project, and the ways in which people change that by hand.
import { sshFingerprint } from '../../../src/core/secrets/ssh-keys.ts';
import { type Cloud, ORG } from '../cloud/google.ts';
import { google } from '../cloud/playbooks.ts';
import { byHand, SHOP } from './watching.ts';

export const PROJECT = google('project', 'cloudresourcemanager.projects.ensure', {
  project_id: 'acme-shop',
  parent: ORG,
});
export const SINK = `${SHOP}/sinks/_Default`;
export const LOG_BUCKET = `${SHOP}/locations/global/buckets/_Default`;
export const ruleName = (id: string) => `${SHOP}/global/firewalls/default-allow-${id}`;
export const itemName = (key: string) => `${SHOP}/metadata/${key}`;

export const tcp = (...ports: string[]) => ({ IPProtocol: 'tcp', ports });

const DEFAULT_RULES = {
  ssh: ['0.0.0.0/0', tcp('22')],
  rdp: ['0.0.0.0/0', tcp('3389')],
  icmp: ['0.0.0.0/0', { IPProtocol: 'icmp' }],
  internal: ['10.128.0.0/9', tcp('0-65535'), { IPProtocol: 'udp', ports: ['0-65535'] }, { IPProtocol: 'icmp' }],
} as const;

export function sshKey(user: string) {
  const material = Buffer.from(`the public key of ${user}`.padEnd(48, '.')).toString('base64');
  const line = `${user}:ssh-ed25519 ${material} ${user}@laptop`;
  return { line, material, fingerprint: sshFingerprint(line) ?? '' };
}

export function expiringKey(inMinutes: number): string {
  const expireOn = new Date(Date.now() + inMinutes * 60_000).toISOString().replace(/\.\d+Z/, '+0000');
  return `eve:ssh-ed25519 ${sshKey('eve').material} google-ssh ${JSON.stringify({ userName: 'eve@acme.example', expireOn })}`;
}

/** The key that a login from the console adds. */
export const LOGIN_KEY = expiringKey(5);

export function changing(cloud: Cloud, person = 'bob') {
  const call = (line: string, body?: object) => byHand(cloud, person, line, body);
  const patchLogging = (name: string) => (fields: object) =>
    call(`PATCH logging v2/${name}?updateMask=${Object.keys(fields).join()}`, fields);
  return {
    sink: patchLogging(SINK),
    logBucket: patchLogging(LOG_BUCKET),
    rule: (id: string, fields: object) => call(`PATCH compute compute/v1/${ruleName(id)}`, fields),
    hmacKey: (account: string) => call(`POST storage storage/v1/${SHOP}/hmacKeys?serviceAccountEmail=${account}`),
    /** Null removes an item. The other items stay. */
    async metadata(values: Readonly<Record<string, string | null>>) {
      const project = await cloud.outOfBand('GET', `/compute/v1/${SHOP}`, undefined, 'compute');
      const { fingerprint, items = [] } = (project as ComputeProject).commonInstanceMetadata;
      const added = Object.entries(values).flatMap(([key, value]) => (value === null ? [] : { key, value }));
      const kept = items.filter(({ key }) => !(key in values));
      await call(`POST compute compute/v1/${SHOP}/setCommonInstanceMetadata`, {
        fingerprint,
        items: [...kept, ...added],
      });
    },
  };
}

interface ComputeProject {
  readonly commonInstanceMetadata: { readonly fingerprint: string; readonly items?: readonly { key: string }[] };
}

/** Gives the project the default network's rules. The emulator lists the default sink and bucket only after a write. */
export async function addDefaults(cloud: Cloud): Promise<void> {
  for (const [id, [source, ...allowed]] of Object.entries(DEFAULT_RULES)) {
    const rule = { name: `default-allow-${id}`, priority: 65_534, sourceRanges: [source], allowed };
    await byHand(cloud, 'someone-else', `POST compute compute/v1/${SHOP}/global/firewalls`, rule);
  }
  const edit = changing(cloud, 'someone-else');
  await edit.sink({ description: '' });
  await edit.logBucket({ description: 'Default bucket' });
}
