import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../program/cli-process.ts';
import type { Cloud } from './google.ts';

const FIXTURES = join(ROOT, 'fixtures/playbooks');

export function fixturePath(situation: string, file = 'playbook.yaml'): string {
  return join(FIXTURES, situation, file);
}

export function fixture(situation: string, file?: string): string {
  return readFileSync(fixturePath(situation, file), 'utf8');
}

export function copyFixture(situation: string, folder: string): void {
  cpSync(join(FIXTURES, situation), folder, { recursive: true });
}

/** Without its modules, which lie in a folder of their own. */
export function playbooksOfFixture(situation: string): readonly string[] {
  const isPlaybook = (file: string) => file.endsWith('.yaml') && /^workflow:/m.test(fixture(situation, file));
  return readdirSync(join(FIXTURES, situation)).filter(isPlaybook);
}

/** The word of a command that selects the whole fixture. */
export function selectionOf(situation: string): string {
  return existsSync(fixturePath(situation)) ? 'playbook.yaml' : '--all';
}

/** Writes the foundation fixture with this cloud's endpoint and token. */
export function writeFoundation(cloud: Cloud): void {
  const text = fixture('org-foundation');
  const auth = /^ {2}auth: .*$/m;
  if (!auth.test(text)) throw new Error('the fixture has no auth under its defaults');
  const ours = `  endpoint: ${cloud.emulator.url}\n  auth: { type: bearer, token_env: INFRA_TEST_TOKEN }`;
  cloud.writeText('playbook.yaml', text.replace(auth, ours));
}
