import { expect, it } from 'vitest';
import { onRealCloud } from '../../../../src/core/command-hints.ts';
import { allServicesAt } from '../../../../src/core/steps/service-short-names.ts';
import type { Step } from '../../../../src/core/steps/step.ts';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import {
  createGoogleProvider,
  type GoogleProviderOptions,
} from '../../../../src/providers/google/provider/provider.ts';
import { fixedToken } from '../../../../src/providers/google/transport/auth.ts';
import { createGoogleClient } from '../../../../src/providers/google/transport/http-client.ts';
import type { PlannedWrite } from '../../../../src/providers/preflight.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { declared, stepOf } from '../support/steps.ts';

const robotOf = (project: string) => `infra@${project}.iam.gserviceaccount.com`;
const enable = (project: string, api = 'sqladmin') =>
  `gcloud services enable ${api}.googleapis.com --project=${project}`;
const refusals = (hints: readonly string[]) => hints.map((hint) => ({ answer: 'no', hint: onRealCloud(hint) }));

async function findingsOf(step: Step, caller: GoogleProviderOptions) {
  const services = ['sqladmin.googleapis.com', 'servicenetworking.googleapis.com', 'cloudkms.googleapis.com'];
  const projects = [{ projectId: 'acme-on', services }, { projectId: 'acme-off' }];
  const emulator = closeAfterwards(await startGoogleEmulator({ seed: { projects } }));
  const credential = fixedToken('anywhere', 'a token', 'the-token');
  const client = createGoogleClient({
    endpoints: allServicesAt(emulator.url),
    credential,
    quotaProject: null,
    userAgent: 'test',
  });
  const provider = closeAfterwards(createGoogleProvider(client, caller));
  const declaration = declared(step);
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
  return check?.findings;
}

it.each([
  ['acme-on', { quotaProject: 'acme-off' }, [enable('acme-off')]],
  ['acme-off', { quotaProject: 'acme-on' }, []],
  ['acme-on', { account: robotOf('acme-off') }, [enable('acme-off')]],
  ['acme-on', { account: robotOf('acme-off'), quotaProject: 'acme-on' }, []],
  ['acme-off', {}, [enable('acme-off')]],
])("Cloud SQL's API for an instance in %s, called with %o, needs %j", async (project, caller, hints) => {
  const input = {
    name: `projects/${project}/instances/db`,
    region: 'europe-west1',
    databaseVersion: 'POSTGRES_16',
    settings: { tier: 'db-f1-micro' },
  };
  expect(await findingsOf(stepOf('db', 'sqladmin.instances.ensure', input), caller)).toMatchObject(refusals(hints));
});

it.each([
  ['acme-on', { quotaProject: 'acme-off' }, ['acme-off']],
  ['acme-on', { account: robotOf('acme-off') }, ['acme-off']],
  ['acme-off', { quotaProject: 'acme-on' }, ['acme-off']],
  ['acme-off', { quotaProject: 'acme-off' }, ['acme-off']],
  ['acme-on', { account: robotOf('acme-on') }, []],
])("Service Networking's API for a network in %s, called with %o, is missing in %j", async (project, caller, off) => {
  const input = { network: `projects/${project}/global/networks/main`, reservedPeeringRanges: ['range'] };
  const step = stepOf('connection', 'servicenetworking.services.connections.ensure', input);
  expect(await findingsOf(step, caller)).toMatchObject(refusals(off.map((one) => enable(one, 'servicenetworking'))));
});

it.each([
  ['acme-on', 'acme-on', []],
  ['acme-on', 'acme-off', ['acme-off']],
  ['acme-off', 'acme-on', ['acme-off']],
])("Cloud KMS's API for a ring in %s, called by an account of %s, is missing in %j", async (project, home, off) => {
  const step = stepOf('ring', 'cloudkms.keyRings.ensure', {
    name: `projects/${project}/locations/global/keyRings/main`,
  });
  expect(await findingsOf(step, { account: robotOf(home) })).toMatchObject(
    refusals(off.map((one) => enable(one, 'cloudkms'))),
  );
});
