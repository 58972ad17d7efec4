// The types of the last release's library, against those of today's build.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { builtCli } from '../../support/program/built-cli.ts';
import { environment, ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { CONTRACT } from './fixtures.ts';

const STRICT = ['--strict', '--exactOptionalPropertyTypes', '--noUncheckedIndexedAccess', '--skipLibCheck'];
const NODE = ['--module', 'node16', '--types', 'node', '--typeRoots', join(ROOT, 'node_modules/@types')];

/**
 * `Keeps` does not compile if a key is gone or has another type. A list of words, such as the outcomes, may grow.
 */
const KEEPS = `
import type * as Now from '@stateless-infra/infra';
import type * as Then from './library.js';
type Opened<T> = T extends string ? string : T extends object ? { [K in keyof T]: Opened<T[K]> } : T;
type Filled<T> = T extends object ? { [K in keyof T]-?: Filled<T[K]> } : T;
type Keeps<Given extends Wanted, Wanted> = Given;
`;

/** A program that compiles only if today's types keep the released ones. */
function typeChecks(types: string): string {
  const names = Array.from(types.matchAll(/^export interface (\w+)/gm), ([, name = '']) => name);
  const events = Array.from(types.matchAll(/^ {2}type: ('\w+');$/gm), ([, type]) => `InfraEvent & { type: ${type} }`);
  expect([names.length, events.length]).toEqual([33, 21]);
  const checks = [...names, ...events].flatMap((name) => {
    const keys = `keyof Then.${name}, keyof Now.${name}`;
    if (name === 'Infra') return [keys];
    // Today's listener may get events that the old one does not know.
    if (name.endsWith('Options')) return [keys, `Omit<Then.${name}, 'onEvent'>, Now.${name}`];
    const [now, then] = [`Opened<Now.${name}>`, `Opened<Then.${name}>`];
    return [`${now}, ${then}`, `Filled<${now}>, Filled<${then}>`];
  });
  const exported = 'keyof typeof Then, keyof typeof Now';
  return KEEPS + [exported, ...checks].map((check, at) => `type T${at} = Keeps<${check}>;`).join('\n');
}

test('the library has its exports, and each type takes its options and has its keys', async () => {
  const cwd = temporaryFolder();
  const installed = join(cwd, 'node_modules/@stateless-infra/infra');
  mkdirSync(installed, { recursive: true });
  cpSync(join(ROOT, 'package.json'), join(installed, 'package.json'));
  symlinkSync(dirname(await builtCli()), join(installed, 'dist'));
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  const types = String(gunzipSync(readFileSync(join(CONTRACT, 'library.d.ts.gz'))));
  writeFileSync(join(cwd, 'library.d.ts'), types);
  writeFileSync(join(cwd, 'kept.ts'), typeChecks(types));

  const argv = ['--singleThreaded', '--noEmit', ...STRICT, ...NODE, 'kept.ts'];
  const ended = spawnSync(join(ROOT, 'node_modules/.bin/tsc'), argv, {
    cwd,
    env: environment(cwd, {}),
    encoding: 'utf8',
  });
  expect({ status: ended.status, output: ended.stdout + ended.stderr }).toEqual({ status: 0, output: '' });
}, 300_000);
