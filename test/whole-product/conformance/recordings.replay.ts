// Run by scripts/checks/conformance.mjs, which provides the files.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, inject, test } from 'vitest';
import {
  EMULATOR_EXCEPTIONS,
  NEVER_EDITED,
  NEVER_OWNED,
  PROVIDER_EXCEPTIONS,
  TRANSCRIPT_EXCEPTIONS,
  UNRECORDED_WRITES,
} from './exceptions.ts';
import { type RecordedKind, readKind } from './support/recorded.ts';
import { CONTAINERS, replayContainerDrift } from './support/replay-container.ts';
import { replayDrift } from './support/replay-drift.ts';
import { emulatorDifference } from './support/replay-emulator.ts';
import { replayProvider } from './support/replay-provider.ts';
import { transcriptDifferences } from './support/replay-transcript.ts';

declare module 'vitest' {
  interface ProvidedContext {
    recordings: readonly string[];
  }
}

for (const path of inject('recordings')) {
  const name = basename(path).replace(/\.\w+$/, '');
  if (path.endsWith('.log'))
    test(`transcript ${name}`, async () => {
      expect(await transcriptDifferences(readFileSync(path, 'utf8'))).toEqual(TRANSCRIPT_EXCEPTIONS[name] ?? []);
    });
  else {
    test(`drift of ${name}`, async () => {
      const recorded = readKind(path);
      expect(await driftReaches(recorded)).toEqual(expectedReaches(recorded));
    });
    test(name, async () => {
      const recorded = readKind(path);
      const problems = [...(await providerProblems(recorded)), ...(await emulatorProblems(recorded))];
      if (problems.length > 0) expect.fail(problems.join('\n'));
    });
  }
}

/** How far the samples come, or why not. */
async function driftReaches({ kind, samples }: RecordedKind): Promise<ReadonlySet<string>> {
  const [stage = 'update'] = PROVIDER_EXCEPTIONS[kind] ?? [];
  const replay = { isFound: !['update', 'change'].includes(stage), lacksWrite: kind in UNRECORDED_WRITES };
  const reaches = new Set<string>();
  for (const sample of samples) {
    const reach = CONTAINERS.includes(kind) ? replayContainerDrift(sample) : replayDrift(kind, sample, replay);
    reaches.add(await reach.catch(({ message }: Error) => message));
  }
  // No step can declare a sample without a table.
  if (stage === 'table') reaches.delete('table: no such collection');
  return reaches;
}

function expectedReaches({ kind }: RecordedKind): ReadonlySet<string> {
  if (kind in NEVER_OWNED) return new Set();
  return new Set([Object.values(NEVER_EDITED).flat().includes(kind) ? 'owned' : 'edited']);
}

async function providerProblems({ kind, samples }: RecordedKind): Promise<readonly string[]> {
  const failures: string[] = [];
  for (const sample of samples)
    await replayProvider(kind, sample).catch(({ message }: Error) => failures.push(message));
  const [stage] = PROVIDER_EXCEPTIONS[kind] ?? [];
  if (stage !== undefined && failures.length === 0) return ['It replays now: remove it from PROVIDER_EXCEPTIONS.'];
  const isExcepted = failures.some((message) => message.startsWith(`${stage}:`));
  // An exception excuses no noise.
  return failures
    .filter((message) => !isExcepted || /^(quiet|baseline):/.test(message))
    .map((message) => `provider, ${message}`);
}

async function emulatorProblems({ kind, samples }: RecordedKind): Promise<readonly string[]> {
  const sample = samples.find(({ tier }) => tier === 'cassette') ?? samples[0];
  if (sample === undefined) return ['The recording has no sample.'];
  const difference = await emulatorDifference(sample);
  if (kind in EMULATOR_EXCEPTIONS)
    return difference === null ? ['It replays now: remove it from EMULATOR_EXCEPTIONS.'] : [];
  return difference === null ? [] : [`emulator, ${difference}`];
}
