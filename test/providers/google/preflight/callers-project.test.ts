import { expect, it } from 'vitest';
import { onRealCloud } from '../../../../src/core/advice.ts';
import { allServicesAt } from '../../../../src/core/steps/services.ts';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { createGoogleProvider } from '../../../../src/providers/google/live/provider.ts';
import { fixedToken } from '../../../../src/providers/google/transport/auth.ts';
import { createGoogleClient } from '../../../../src/providers/google/transport/http-client.ts';
import type { PlannedWrite } from '../../../../src/providers/preflight.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { declared, stepOf } from '../support/steps.ts';

const robotOf = (project: string) => `infra@${project}.iam.gserviceaccount.com`;
const enable = (project: string) => `gcloud services enable sqladmin.googleapis.com --project=${project}`;

it.each([
  ['acme-on', { quotaProject: 'acme-off' }, [enable('acme-off')]],
  ['acme-off', { quotaProject: 'acme-on' }, []],
  ['acme-on', { account: robotOf('acme-off') }, [enable('acme-off')]],
  ['acme-on', { account: robotOf('acme-off'), quotaProject: 'acme-on' }, []],
  ['acme-off', {}, [enable('acme-off')]],
])("Cloud SQL's API for an instance in %s, called with %o, needs %j", async (project, caller, hints) => {
  const projects = [{ projectId: 'acme-on', services: ['sqladmin.googleapis.com'] }, { projectId: 'acme-off' }];
  const emulator = closeAfterwards(await startGoogleEmulator({ seed: { projects } }));
  const credential = fixedToken('anywhere', 'a token', 'the-token');
  const client = createGoogleClient({
    endpoints: allServicesAt(emulator.url),
    credential,
    quotaProject: null,
    userAgent: 'test',
  });
  const provider = closeAfterwards(createGoogleProvider(client, caller));
  const input = {
    name: `projects/${project}/instances/db`,
    region: 'europe-west1',
    databaseVersion: 'POSTGRES_16',
    settings: { tier: 'db-f1-micro' },
  };
  const declaration = declared(stepOf('db', 'sqladmin.instances.ensure', input));
  const write: PlannedWrite = {
    declaration,
    desired: declaration.desired,
    change: 'create',
    observation: null,
    allowUsedServices: false,
    isReplacement: false,
    waitsFor: () => false,
  };
  const [check] = (await provider.preflight?.([write], [write])) ?? [];
  expect(check?.findings).toMatchObject(hints.map((hint) => ({ answer: 'no', hint: onRealCloud(hint) })));
});
