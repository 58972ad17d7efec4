import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Flags, flagsFrom } from '../../../src/library/flags.ts';
import { readConfiguration } from '../../../src/library/workspace/configuration.ts';
import { fakeHost } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

export function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

/** The configuration that a command with these flags reads in this folder. */
export async function configured(cwd: string, flags: Partial<Flags>) {
  const request = { host: fakeHost({ cwd }), flags: flagsFrom((name) => flags[name]) };
  return { request, config: await readConfiguration(request) };
}
