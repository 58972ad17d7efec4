import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';

const PLACE = { project: 'acme-logs', region: 'europe-west1' };

function shop(revision: number) {
  const template = (secret: string, version = 'latest', image = 'app:1') => ({
    containers: [{ image, env: [{ name: 'DB', valueSource: { secretKeyRef: { secret, version } } }] }],
  });
  const service = (name: string, template: object) => google(name, 'run.services.ensure', { name, template });
  return [
    google('secret', 'secretmanager.secrets.ensure', { name: 'db', replication: { automatic: {} } }),
    google(
      'password',
      'secretmanager.secrets.versions.ensure',
      { secret: 'db', generate: { length: 32 } },
      { revision },
    ),
    service('short', template('db')),
    service('linked', template('{{ steps.secret.resource.name }}')),
    google('function', 'cloudfunctions.functions.ensure', {
      name: 'hook',
      serviceConfig: { secretEnvironmentVariables: [{ key: 'DB', secret: 'db', version: 'latest' }] },
    }),
    service('pinned', template('db', '{{ steps.password.resource.version }}')),
    service('deployed', template('db', 'latest', `app:${revision}`)),
    service('foreign', template('projects/their-project/secrets/db')),
    google('job', 'run.jobs.ensure', { name: 'job', template: { template: template('db') } }),
  ];
}

test('only a rotation warns, and only of the services that keep the old version', async () => {
  const cloud = await openProject();
  const missed = async (...flags: string[]) =>
    (await cloud.plan(...flags)).plan.diagnostics.flatMap(
      ({ detail }) => /running instances of (.*):/.exec(detail ?? '')?.[1] ?? [],
    );
  cloud.declare(shop(1), PLACE);
  expect(await missed()).toEqual([]);
  await cloud.applied();
  expect(await missed()).toEqual([]);
  cloud.declare(shop(2), PLACE);
  expect(await missed()).toEqual(['short, linked, function']);
  expect(await missed('--target', 'password')).toEqual(['short, linked, function, deployed']);
});
