// Run by scripts/conformance.mjs, which provides the files.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, inject, test } from 'vitest';
import { EMULATOR_EXCEPTIONS, PROVIDER_EXCEPTIONS, TRANSCRIPT_EXCEPTIONS } from './exceptions.ts';
import { type RecordedKind, readKind } from './support/recorded.ts';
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
  else
    test(name, async () => {
      const recorded = readKind(path);
      const problems = [...(await providerProblems(recorded)), ...(await emulatorProblems(recorded))];
      if (problems.length > 0) expect.fail(problems.join('\n'));
    });
}

async function providerProblems({ kind, samples }: RecordedKind): Promise<readonly string[]> {
  const failures: string[] = [];
  for (const sample of samples)
    await replayProvider(kind, sample).catch(({ message }: Error) => failures.push(message));
  const [stage] = PROVIDER_EXCEPTIONS[kind] ?? [];
  if (stage !== undefined && failures.length === 0) return ['It replays now: remove it from PROVIDER_EXCEPTIONS.'];
  const isExcepted = failures.some((message) => message.startsWith(`${stage}:`));
  return isExcepted ? [] : failures.map((message) => `provider, ${message}`);
}

async function emulatorProblems({ kind, samples }: RecordedKind): Promise<readonly string[]> {
  const sample = samples.find(({ tier }) => tier === 'cassette') ?? samples[0];
  if (sample === undefined) return ['The recording has no sample.'];
  const difference = await emulatorDifference(sample);
  if (kind in EMULATOR_EXCEPTIONS)
    return difference === null ? ['It replays now: remove it from EMULATOR_EXCEPTIONS.'] : [];
  return difference === null ? [] : [`emulator, ${difference}`];
}
