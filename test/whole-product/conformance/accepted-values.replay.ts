// No warning says that Google may refuse a value which it has accepted. Each resource is planned as a create, so that
// all its values are checked.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, inject, test } from 'vitest';
import { hintText } from '../../../src/core/command-hints.ts';
import type { Diagnostic } from '../../../src/core/diagnostics.ts';
import { type JsonObject, objectOf } from '../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../src/providers/google/actions.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { Resource } from '../../../src/providers/google/generic/model/resource.ts';
import { genericSteps } from '../../../src/providers/google/inventory/generic-steps.ts';
import { ownerOf } from '../../../src/providers/google/tables/names.ts';
import { linked, stepOf } from '../../providers/google/support/steps.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { PROVIDER_EXCEPTIONS, RIGHTLY_WARNED } from './exceptions.ts';
import { readKind } from './support/recorded.ts';
import { Recording } from './support/recording.ts';

declare module 'vitest' {
  interface ProvidedContext {
    accepted: { readonly root: string; readonly recordings: readonly string[] };
  }
}

const { root, recordings } = inject('accepted');
const filesIn = (folder: string) => readdirSync(join(root, folder)).map((name) => join(root, folder, name));
const CODES = ['DOUBTFUL_VALUE', 'PLACE_MISMATCH', 'REFERENCE_INCOMPLETE'];

const textsOf = (source: string, diagnostics: readonly Pick<Diagnostic, 'code' | 'detail'>[]) =>
  diagnostics.filter(({ code }) => CODES.includes(code)).map(({ detail }) => `${source}: ${hintText(detail)}`);

/** One entry for each step that links: its warnings. */
async function checkCreate(kind: string, input: JsonObject, modifiers: JsonObject = {}): Promise<string[][]> {
  const step = stepOf('one', `${kind}.ensure`, input, { modifiers });
  const declaration = linked([step], 'warning').declarations.get('one');
  if (declaration === undefined) return [];
  const { action: spec, desired } = declaration;
  const found = await googleCatalogue.checkNames(
    [{ step, spec, desired, live: null, write: 'create', lacksHolder: false }],
    '2026-01-01',
  );
  return [textsOf(kind, found.warnings)];
}

function expectNoFalseWarning(checked: readonly string[][], least: number): void {
  expect(checked.length).toBeGreaterThanOrEqual(least);
  const warnings = [...new Set(checked.flat())];
  expect(warnings.filter((text) => !RIGHTLY_WARNED.some((known) => known.test(text)))).toEqual([]);
}

test('the recorded creates', async () => {
  const checked = [];
  for (const { kind, samples } of recordings.filter((path) => path.endsWith('.json')).map(readKind)) {
    if (PROVIDER_EXCEPTIONS[kind]?.[0] === 'table') continue;
    for (const sample of samples) {
      const recording = new Recording(kind.replace(/\..*/, ''), sample);
      checked.push(...(await checkCreate(recording.kind, recording.step.input, { version: recording.version })));
    }
  }
  expectNoFalseWarning(checked, 250);
});

interface RealResource {
  readonly kind: string;
  readonly name: string;
  readonly body: JsonObject;
}

test('the real resources, as an import writes them', async () => {
  const resources = filesIn('recorded-real/worlds').flatMap(
    (path): RealResource[] => JSON.parse(readFileSync(path, 'utf8')).resources,
  );
  const checked = [];
  for (const { kind, name, body } of resources) {
    const definition = GENERIC_KINDS.named(kind);
    const list = definition && Resource.find(definition.api, { name });
    if (definition === null || list === null) continue;
    const [step] = genericSteps(definition, [{ name, body, list, above: {}, home: ownerOf(name) }]);
    if (step !== undefined && 'input' in step) checked.push(...(await checkCreate(kind, objectOf(step.input))));
  }
  expectNoFalseWarning(checked, 300);
});

test("Google's samples for Terraform, as an import writes them", async () => {
  const samples = filesIn('twin/recordings').filter((path) => !path.endsWith('.md'));
  const checked = [];
  for (const sample of samples) {
    const cwd = temporaryFolder();
    const { state } = JSON.parse(gunzipSync(readFileSync(join(sample, 'recording.json.gz'))).toString());
    writeFileSync(join(cwd, 'terraform.tfstate'), JSON.stringify(state));
    const imported = await infraInside(
      ['import', '--no-short', '--from-terraform', 'terraform.tfstate', '--stack', 'twin'],
      { cwd },
    );
    if (imported.code !== 0) continue;
    writeFileSync(join(cwd, 'imported.yaml'), imported.stdout);
    const { stdout } = await infraInside(['validate', 'imported.yaml', '--format', 'json'], { cwd });
    checked.push(textsOf(basename(sample), JSON.parse(stdout).diagnostics));
  }
  expectNoFalseWarning(checked, samples.length * 0.8);
});
