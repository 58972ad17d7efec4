import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { infraInside } from '../program/cli-host.ts';
import type { Ended } from '../program/cli-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import type { PlanDocument } from './contract.ts';
import { expectExit } from './google.ts';

/** A folder in which `playbook.yaml` runs with `--emulator`, as a reader of the manual runs it. */
export function emulatedFolder(env: Readonly<Record<string, string>> = {}) {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, '.config/infra'), { recursive: true });
  writeFileSync(join(cwd, '.config/infra/config.yaml'), `expose_env: [${Object.keys(env)}]`);
  const run = (verb: string, ...flags: string[]) =>
    infraInside([verb, 'playbook.yaml', '--emulator', ...flags], { cwd, env });
  const write = (text: string, file = 'playbook.yaml') => {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  };

  /** Expects a plan that holds and blocks no step. */
  async function plan(verb: 'plan' | 'destroy' = 'plan'): Promise<PlanDocument> {
    const ended = await run(verb, '--format', 'json');
    expectExit(ended, 0);
    const document: PlanDocument = JSON.parse(ended.stdout);
    expect(document.summary).toMatchObject({ held: 0, blocked: 0 });
    return document;
  }

  /** Applies a plan, expects the next one to be clean, and returns the first. */
  async function apply(): Promise<PlanDocument> {
    const planned = await plan();
    expectDone(await run('apply', '-q', '--confirm', planned.digest ?? ''));
    expectExit(await run('plan', '--detailed-exitcode'), 0);
    return planned;
  }

  async function destroy(): Promise<void> {
    expectDone(await run('destroy', '-q', '--confirm', (await plan('destroy')).digest ?? ''));
  }

  return { run, write, plan, apply, destroy };
}

/** A report lists its failures after all the steps that went well. */
function expectDone({ code, stdout, stderr }: Ended): void {
  expect(code, stdout.replace(/^ {2}[-+~] .*\n/gm, '') + stderr).toBe(0);
}

/** The warnings and errors of a plan and of its steps. */
export function complaintsOf(plan: PlanDocument): string[] {
  return [plan, ...plan.steps]
    .flatMap(({ diagnostics }) => diagnostics)
    .filter(({ severity }) => severity === 'warning' || severity === 'error')
    .map(({ code, detail }) => `${code}: ${detail}`);
}

/** The warnings of references and places. */
export function nameWarningsOf(plan: PlanDocument): string[] {
  return complaintsOf(plan).filter((one) => /^(REFERENCE_|PLACE_MISMATCH)/.test(one));
}
