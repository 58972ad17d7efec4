import { expect } from 'vitest';
import { CONFIG, followPage, type Reader } from '../support/reader.ts';

const STRIPE_KEY = 'the-first-key-of-the-vendor';

const secret = (name: string) => `
- step: secret_${name.replace('-', '_')}
  action: google.secretmanager.secrets.ensure
  input: { name: ${name}, replication: { automatic: {} } }
`;

const INSTANCE = `
- step: db
  action: google.sqladmin.instances.ensure
  input: { name: main, databaseVersion: POSTGRES_17, settings: { tier: db-custom-1-3840, edition: ENTERPRISE } }
`;

const LEGACY = `
- step: legacy
  action: google.run.services.ensure
  input: { name: legacy, template: { containers: [{ image: shop/legacy, env: [{ name: DSN, value: hidden-text }] }] } }
`;

async function planAfterRest(reader: Reader): Promise<string> {
  await reader.rest();
  return reader.type('infra plan shop.yaml');
}

followPage('docs/reference/secrets.md', {
  Secrets: async (reader) => {
    await reader.rest();
    await reader.apply(INSTANCE);
  },
  'Rotate a password': (reader) => reader.after('Secrets'),
  "Store a vendor's API key": async (reader) => {
    reader.write(CONFIG, reader.take());
    reader.env = { STRIPE_KEY };
    await reader.rest();
    expect(reader.printed).not.toContain(STRIPE_KEY);
    reader.env = {};
    await reader.type('infra plan shop.yaml');
  },
  'Changing a secret': async (reader) => {
    await reader.after("Store a vendor's API key");
    reader.env = { STRIPE_KEY: 'the-second-key-of-the-vendor' };
    await reader.rest();
    reader.edit('revision: 1', 'revision: 2');
    expect(await planAfterRest(reader)).toContain('1 to change');
  },
  'A secret that exists': async (reader) => {
    await reader.apply(`${secret('licence')}
- { step: theirs, action: google.secretmanager.secrets.versions.ensure, input: { secret: licence, generate: {} } }`);
    await reader.next();
    await reader.apply(`${secret('copy')}
- step: mine
  action: google.secretmanager.secrets.versions.ensure
  input: { secret: copy, data: "{{ steps.licence.value }}" }`);
  },
  'A secret that expires': async (reader) => {
    await reader.apply(reader.take());
    reader.edit('ttl: 2592000s', 'ttl: null');
    expect(await planAfterRest(reader)).toMatch(/expireTime: .* → /);
  },
  'Environment variables': async (reader) => {
    reader.write(CONFIG, reader.take());
    reader.env = { ALERT_HOOK: 'https://alerts.example/in', GITHUB_SHA: '9f2c1ab', LOG_LEVEL: 'debug', TAG: 'v2' };
    await reader.next();
    await reader.next();
    reader.edit('GITHUB_SHA', 'TAG', CONFIG);
    reader.edit('GITHUB_SHA', 'TAG');
  },
  "A secret in another step's result": async (reader) => {
    await reader.apply(LEGACY + secret('sentry'));
    const plan = await planAfterRest(reader);
    expect(plan).toContain('1 to create');
    expect(plan).not.toContain('hidden-text');
  },
  'Service account keys': async (reader) => {
    await reader.next();
    await reader.apply(`${secret('partner-key')}
- { step: partner, action: google.iam.serviceAccounts.ensure, input: { name: partner } }`);
  },
  'Rotate a service account key': (reader) => reader.after('Service account keys'),
  'KMS keys': async (reader) => {
    reader.add('- { step: ring, action: google.cloudkms.keyRings.ensure, input: { name: shop } }');
    await reader.apply(reader.blocks[0]?.text.replace('revision: 2', 'revision: 1'));
    expect(await planAfterRest(reader)).toContain('revision: 1 → 2');
  },
});
