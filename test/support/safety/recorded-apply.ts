// One process serves every request of the sweep: while it waits for an answer, its files are what a SIGKILL would leave.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RecordedRequest } from '../../../src/emulator/google/options.ts';
import { closeAfterwards } from '../opened.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { Site } from './site.ts';

export interface RecordedApply {
  readonly site: Site;
  readonly digest: string;
  readonly requests: readonly RecordedRequest[];
  /** Puts the files and the cloud back to a request, counted from 1. The process that holds the lock is dead. */
  rewindTo(nth: number, cloud: 'before it' | 'after it'): Promise<void>;
}

/** Applies the foundation with the built program, and copies its files and the cloud whenever a request arrives. */
export async function recordApply(flags: readonly string[]): Promise<RecordedApply> {
  const copies = temporaryFolder();
  const stateFile = join(copies, 'cloud.json');
  const clouds: Buffer[] = [];
  let isRecording = false;
  // With a latency, the emulator sleeps once before it handles each request.
  const sleep = async (): Promise<void> => {
    if (!isRecording) return;
    clouds.push(readFileSync(stateFile));
    for (const [folder, copy] of copiesAt(clouds.length)) cpSync(folder, copy, { recursive: true });
  };
  const site: Site = closeAfterwards(await Site.open({ stateFile, latencyMs: 1, clock: { now: Date.now, sleep } }));
  const copiesAt = (nth: number) =>
    [
      [site.folder, join(copies, `folder-${nth}`)],
      [site.home, join(copies, `home-${nth}`)],
    ] as const;

  const digest = await site.plan();
  isRecording = true;
  const { code, stderr } = await site.run(['apply', '--confirm', digest, ...flags]);
  isRecording = false;
  if (code !== 0) throw new Error(`the fixture does not apply: exit ${code} ${stderr}`);
  clouds.push(readFileSync(stateFile));

  return {
    site,
    digest,
    requests: [...site.emulator.requests],
    async rewindTo(nth, cloud) {
      const state = clouds[cloud === 'before it' ? nth - 1 : nth];
      if (state === undefined) throw new Error(`the apply sent no request ${nth}`);
      writeFileSync(stateFile, state);
      for (const [folder, copy] of copiesAt(nth)) {
        rmSync(folder, { recursive: true });
        cpSync(copy, folder, { recursive: true });
      }
      // Unlike `resetRequests`, this also makes the emulator read its file.
      await (await fetch(`${site.emulator.url}/_emulator/requests`, { method: 'DELETE' })).text();
    },
  };
}
