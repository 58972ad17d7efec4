// On each cloud, a public bucket whose step is edited to close it. No request can carry that edit.
import type { AnyCloud } from '../cloud/any-cloud.ts';
import type { Cloud } from '../cloud/google.ts';
import { google } from '../cloud/playbooks.ts';
import { openProject } from '../cloud/resources.ts';
import { copying, rewinding } from '../cloud/shared-set-up.ts';
import type { YcCloud } from '../cloud/yandex.ts';
import { declareServices, openYcWithKnobs } from '../yandex-services/steps.ts';

export interface Site {
  readonly isEdited?: boolean;
  /** Another edit, which is sent. On Google, the option goes along with it. */
  readonly isVersioned?: boolean;
  /** Further keys of the step. */
  readonly keys?: object;
}

export interface OpenEditScene {
  readonly name: string;
  /** The path of the open edit. */
  readonly path: string;
  /** The flags with which a command reads the cloud without a playbook. */
  signIn(cloud: AnyCloud): string;
  /** Declares the step `site`. */
  writeSite(cloud: AnyCloud, site?: Site): void;
  /** Returns a function that gives the cloud with the public bucket applied. Call it in a test file. */
  opening(): () => Promise<AnyCloud>;
}

async function withSite<Opened extends AnyCloud>(scene: OpenEditScene, opening: Promise<Opened>): Promise<Opened> {
  const cloud = await opening;
  scene.writeSite(cloud);
  await cloud.applied();
  return cloud;
}

export const ON_GOOGLE: OpenEditScene = {
  name: 'Google',
  path: 'options.predefinedAcl',
  signIn(cloud) {
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
    );
    return `--credential reader --endpoint ${(cloud as Cloud).emulator.url}`;
  },
  writeSite(cloud, { isEdited, isVersioned, keys } = {}) {
    const input = { name: 'acme-site', project: 'acme-logs', location: 'EU', ...(isVersioned && VERSIONED) };
    const options = { predefinedAcl: isEdited ? 'private' : 'publicRead' };
    (cloud as Cloud).declare([google('site', 'storage.buckets.ensure', input, { options, protect: false, ...keys })]);
  },
  opening: () => rewinding(() => withSite(ON_GOOGLE, openProject())),
};

const VERSIONED = { versioning: { enabled: true } };

export const ON_YANDEX: OpenEditScene = {
  name: 'Yandex',
  path: 'acl',
  signIn: () => '--credential sandbox',
  writeSite(cloud, { isEdited, isVersioned, keys } = {}) {
    const input = {
      name: 'acme-site',
      ...(!isEdited && { acl: 'public-read-write' }),
      ...(isVersioned && { versioning: 'enabled' }),
    };
    // The step opts out of the clear, and a public ACL that stays is an open edit all the same.
    const keeping = { protect: false, dropped_fields: 'keep', ...keys };
    declareServices(cloud as YcCloud, { site: ['storage.bucket', input, keeping] });
  },
  opening: () => copying(() => withSite(ON_YANDEX, openYcWithKnobs())),
};

/** Until its faults are cleared, Google accepts each update of this Cloud Run service, and leaves it as it is. */
export async function ignoreUpdates(cloud: Cloud, service: string): Promise<void> {
  const response = await cloud.outOfBand('GET', `/v2/${service}`, undefined, 'run');
  const body = { name: service.replace(/services\/.*/, 'operations/ignored'), done: true, response };
  cloud.emulator.addFault({ method: 'PATCH', path: service, action: { kind: 'respond', status: 200, body } });
}
