// A scenario runs commands in a folder of its own, and returns a record of each command by the name of its stage.
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const PLAYBOOK = 'playbook.yaml';

export async function inFolder(run) {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'compare-')));
  try {
    return await run(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** `carryOut` reviews, and confirms the digest if the review has one. */
export function stagesOf(infra, flags, selection = PLAYBOOK) {
  const record = {};
  const look = async (stage, verb, ...more) => {
    record[stage] = await infra(verb, selection, ...flags, ...more);
  };
  const carryOut = async (stage, verb, ...more) => {
    await look(`review of ${stage}`, verb === 'apply' ? 'plan' : verb, ...more);
    const { digest } = record[`review of ${stage}`].output;
    if (digest) await look(stage, verb, ...more, '--confirm', digest);
  };
  return { record, look, carryOut };
}

/** Two builds agree on a mistyped command line, which proves nothing. Only a stage named "misuse of ..." may be one. */
export function usageFaults(record) {
  return Object.entries(record).flatMap(([stage, { output }]) => {
    const refusal = output.diagnostics?.find(({ code }) => code === 'USAGE');
    if (stage.startsWith('misuse of ')) return refusal ? [] : `${stage}: is no usage error`;
    return refusal ? `${stage}: unexpected usage error: ${refusal.detail}` : [];
  });
}
