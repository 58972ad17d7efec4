import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import { renderSarif } from '../../../src/views/pipeline/sarif.ts';
import { mixedPlan, PLAIN } from '../support/plans.ts';

const RUN = { command: 'drift', version: '1.2.3', playbook: null, pathOf: (file: string) => file };
const UNPLACED = diagnostic('USAGE', 'It has no position.');

interface Result {
  readonly locations: readonly { physicalLocation: { artifactLocation: { uri: string } } }[];
  readonly partialFingerprints: { primaryLocationLineHash: string };
}

function resultsOf(...diagnostics: (typeof UNPLACED)[]): readonly Result[] {
  return JSON.parse(renderSarif({ ...planView(mixedPlan(), PLAIN), diagnostics }, RUN)).runs[0].results;
}

test('every result names a file, even without a playbook', () => {
  const files = resultsOf(UNPLACED).map(({ locations }) => locations[0]?.physicalLocation.artifactLocation.uri);
  expect(files).toContain('infra.yaml');
  expect(files).not.toContain(undefined);
});

test('each result has a line hash of its own, which other findings do not change', () => {
  const hashesOf = (results: readonly Result[]) =>
    results.map((one) => one.partialFingerprints.primaryLocationLineHash);
  const hashes = hashesOf(resultsOf(UNPLACED, UNPLACED));
  expect(new Set(hashes).size).toBe(hashes.length);
  expect(hashes).toEqual(expect.arrayContaining(hashesOf(resultsOf())));
});
