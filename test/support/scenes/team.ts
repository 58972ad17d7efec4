import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type GoogleEmulator, startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { SYSTEM_TIMING } from '../../../src/providers/google/transport/timing.ts';
import { closeAfterwards } from '../opened.ts';
import { infraInside } from '../program/cli-host.ts';
import { startInfra } from '../program/cli-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { createBucket, playbookOf, SEED } from './team-project.ts';

export type Variables = Readonly<Record<string, string>>;

/** An emulator with a project and an empty bucket. */
export async function startCloud(): Promise<GoogleEmulator> {
  const cloud = closeAfterwards(await startGoogleEmulator({ seed: SEED }));
  await createBucket(cloud.url);
  cloud.resetRequests();
  return cloud;
}

/** A fresh machine: its own checkout with p.yaml, home and cache. */
export function machine(cloud: GoogleEmulator, variables: Variables, steps: readonly object[] = [], stack = 'prod') {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), playbookOf(cloud.url, stack, steps));
  const options = { cwd, env: { INFRA_TEAM_TOKEN: 'test-token', INFRA_ALLOW_ENDPOINT: cloud.url, ...variables } };
  const run = async (...argv: string[]) => {
    // Leases run on the real clock, so the retries of their holders do too.
    const { code, stdout, stderr } = await infraInside([...argv, '--format', 'json'], {
      ...options,
      timing: SYSTEM_TIMING,
    });
    return { code, json: JSON.parse(stdout || '{}'), text: stdout + stderr };
  };
  const plan = async (...flags: string[]): Promise<string> => {
    const { json, text } = await run('plan', 'p.yaml', ...flags);
    if (typeof json.digest !== 'string') throw new Error(text);
    return json.digest;
  };
  return {
    cwd,
    letStacksShare: () => writeFileSync(join(cwd, 'infra.yaml'), 'exclusive: false\n'),
    run,
    plan,
    apply: async (...flags: string[]) => run('apply', '--confirm', await plan(), ...flags),
    start: (...argv: string[]) => startInfra([...argv, '--format', 'json'], options),
  };
}

/** The topics that the cloud was asked to create, in order. */
export function topicWrites({ requests }: GoogleEmulator): readonly string[] {
  return requests.filter(({ method }) => method === 'PUT').map(({ path }) => path.slice(path.lastIndexOf('/') + 1));
}
