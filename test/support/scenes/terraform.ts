import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { LeftOut } from '../../../src/core/documents/inventory.ts';
import type { Reads } from '../../../src/providers/google/read-kit/cached-reads.ts';
import { readTerraformFile } from '../../../src/providers/google/terraform/convert/translate-state.ts';
import { liveTranslator } from '../../../src/providers/google/terraform/convert/with-live-values.ts';
import { expectExit, ORG } from '../cloud/google.ts';
import { infraInside } from '../program/cli-host.ts';
import { temporaryFolder } from '../temporary-folder.ts';

export const fixture = (path: string) => readFileSync(new URL(`../../../fixtures/terraform/${path}`, import.meta.url));

/** Most tests of a conversion read the long form, which spells out each name and value. */
export function longUnlessShort(flags: readonly string[]): readonly string[] {
  return flags.includes('--short') ? flags : [...flags, '--no-short'];
}

export function run(content: string | Buffer, ...flags: string[]) {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'tf.json'), content);
  return infraInside(['import', '--from-terraform', 'tf.json', ...longUnlessShort(flags)], { cwd, env: {} });
}

interface WrittenStep {
  step: string;
  depends_on?: string[];
  dry_run?: boolean;
  action: string;
  input: Record<string, unknown>;
}

export async function translate(document: object) {
  const ended = await run(Buffer.isBuffer(document) ? document : JSON.stringify(document), '--format', 'json');
  expectExit(ended, 0);
  expect(ended.stdout + ended.stderr).not.toContain('canary');
  const result: { playbook: string; left_out: LeftOut[]; removed: string; partial?: { address: string }[] } =
    JSON.parse(ended.stdout);
  const playbook: { workflow: WrittenStep[] } = parse(result.playbook);
  return {
    playbook,
    text: result.playbook,
    held: playbook.workflow.filter((step) => step.dry_run).map(({ step }) => step),
    partial: (result.partial ?? []).map(({ address }) => address),
    removed: result.removed.match(/(?<=from = ).*/g) ?? [],
    inputs: Object.fromEntries(playbook.workflow.map(({ step, input }) => [step, input])),
    leftOut: Object.fromEntries(result.left_out.map(({ why, what }) => [why, what])),
  };
}

/** The steps of a live import, if Google answers every read with `shown`. */
export async function liveSteps(resources: readonly object[], shown: object) {
  const document = readTerraformFile(JSON.stringify({ values: { root_module: { resources } } }), 'state');
  const reads = {
    get: async () => ({ kind: 'ok', value: shown }),
    cached: (_: string, read: () => unknown) => read(),
  } as unknown as Reads;
  return (await liveTranslator({ document, exposed: [], stack: null, identity: null }, reads))(new Map()).steps;
}

export function resource(block: string, values: object, more = {}) {
  const [type, name] = `google_${block}`.split(/[.[]/);
  return { address: `google_${block}`, mode: 'managed', type, name, values, ...more };
}

export const project = 'acme-logs';
export const GRANT = { project, role: 'roles/browser', member: 'user:ann@acme.example' };
export const FOLDER = resource('folder.top', { parent: ORG, display_name: 'top' });
export const state = (...resources: object[]) => ({
  format_version: '1.0',
  values: { root_module: { resources: [FOLDER, ...resources] } },
});

interface Planned extends ReturnType<typeof resource> {
  /** The references of each attribute that is known only after apply. */
  unknown?: Record<string, string[]>;
  /** The attributes whose values the configuration has as literals. */
  constants?: string[];
}

export function plan(...resources: Planned[]) {
  const each = (unknown: object = {}, value: (references: string[]) => unknown) =>
    Object.fromEntries(Object.entries(unknown).map(([key, references]) => [key, value(references)]));
  const blocks = resources.map((one) => ({
    ...one,
    address: one.address.replace(/\[.*/, ''),
    expressions: {
      ...Object.fromEntries((one.constants ?? []).map((key) => [key, { constant_value: Object(one.values)[key] }])),
      ...each(one.unknown, (references) => ({ references })),
    },
  }));
  return {
    format_version: '1.2',
    planned_values: state(...resources).values,
    resource_changes: resources.map(({ address, unknown }) => ({
      address,
      change: { after_unknown: each(unknown, () => true) },
    })),
    configuration: { root_module: { resources: blocks } },
  };
}
