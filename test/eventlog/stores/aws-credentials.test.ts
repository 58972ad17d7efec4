import { expect, onTestFinished, test, vi } from 'vitest';
import { awsCredentials } from '../../../src/eventlog/stores/aws-credentials.ts';
import { HttpClient } from '../../../src/http/client.ts';
import { readProxy } from '../../../src/http/proxy.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a person without keys is sent to the guide', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  // AWS's library reads the process's own environment.
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('HOME', temporaryFolder());
  await expect(awsCredentials({}, 'ru-central1', new HttpClient({}, readProxy({})))).rejects.toMatchObject({
    diagnostics: [{ code: 'AUTHENTICATION', hint: expect.stringContaining('docs/guides/teams.md') }],
  });
});
