import { describe, expect, it } from 'vitest';
import {
  ACCESSOR,
  APP,
  account,
  answer,
  api,
  explains,
  grant,
  noTopics,
  P,
  project,
  reads,
} from '../../support/propagation-delays.ts';

const noSecret = (secret: string) =>
  answer(
    'run',
    9,
    `Permission denied on secret: projects/77/secrets/${secret}/versions/latest for Revision service account ${APP}. It must be granted ${ACCESSOR}.`,
  );

describe('a refusal is waited out', () => {
  it.each([
    [`the new grant of ${ACCESSOR}`, noSecret('key'), [account, reads('key')]],
    [`the new grant of ${ACCESSOR}`, noSecret('key'), [grant(P, ACCESSOR, `serviceAccount:${APP}`)]],
    [
      'the new grant of roles/pubsub.admin',
      noTopics,
      [grant('folders/1', 'roles/pubsub.admin', 'group:a@acme.example')],
    ],
    [
      'the new grant of roles/cloudkms',
      answer(
        'compute',
        400,
        `Permission 'cloudkms.cryptoKeyVersions.useToEncrypt' denied on resource '${P}/locations/eu/keyRings/r/cryptoKeys/k'`,
      ),
      [
        grant(
          P,
          'roles/cloudkms.cryptoKeyEncrypterDecrypter',
          'serviceAccount:service-77@compute-system.iam.gserviceaccount.com',
        ),
      ],
    ],
  ] as const)('for %s', (words, refused, made) => {
    expect(explains(refused, made)).toContain(words);
  });
});

describe('a refusal is final', () => {
  it.each([
    ['the secret is misspelt', noSecret('kye'), [project, api('run'), account, reads('key')]],
    [
      'the grant is of another service',
      noSecret('key'),
      [account, grant(P, 'roles/logging.logWriter', `serviceAccount:${APP}`)],
    ],
    ['the new grant only reads', noTopics, [grant(P, 'roles/viewer', 'user:a@acme.example')]],
    ['the new grant is to a new account', noTopics, [account, grant(P, 'roles/pubsub.admin', `serviceAccount:${APP}`)]],
    [
      'the new grant is in another project',
      noTopics,
      [grant('projects/acme-logs', 'roles/owner', 'user:a@acme.example')],
    ],
  ] as const)('where %s', (_, refused, made) => {
    expect(explains(refused, made)).toBeNull();
  });
});
