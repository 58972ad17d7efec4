// scripts/checks/round-trip.mjs runs the steps of a move, and ../guides.cli.test.ts the section on Helm.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { ROOT } from '../../../support/program/cli-process.ts';
import { followPage, type Reader } from '../support/reader.ts';

const STATE = 'fixtures/terraform/state.json';
const inClone = (reader: Reader) => reader.write(STATE, readFileSync(join(ROOT, STATE), 'utf8'));

followPage('docs/guides/from-terraform.md', {
  'Coming from Terraform': inClone,
  Secrets: async (reader) => {
    inClone(reader);
    await reader.type(`infra import --from-terraform ${STATE} --stack demo --out demo.yaml`);
    expect(reader.read('demo.yaml')).toContain(reader.take());
  },
});
