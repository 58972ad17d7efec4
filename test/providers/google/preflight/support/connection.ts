import { allServicesAt } from '../../../../../src/core/steps/service-short-names.ts';
import { type GoogleEmulatorOptions, startGoogleEmulator } from '../../../../../src/emulator/google/server.ts';
import { fixedToken } from '../../../../../src/providers/google/transport/auth.ts';
import { createGoogleClient } from '../../../../../src/providers/google/transport/http-client.ts';
import { closeAfterwards } from '../../../../support/opened.ts';

export async function connect(options: GoogleEmulatorOptions = {}) {
  const projects = [
    { projectId: 'acme-web', services: ['cloudresourcemanager.googleapis.com', 'serviceusage.googleapis.com'] },
  ];
  const emulator = closeAfterwards(await startGoogleEmulator({ seed: { projects }, ...options }));
  const credential = fixedToken('anywhere', 'a token', 'the-token');
  const settings = { endpoints: allServicesAt(emulator.url), credential, quotaProject: null, userAgent: 'test' };
  return { emulator, client: closeAfterwards(createGoogleClient(settings)) };
}
