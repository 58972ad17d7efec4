// An import that lacks APIs is run again once they are on. Its last line lets that run replace the unedited file.
import { lstat, readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { sha256Hex } from '../../core/values/value.ts';
import type { Invocation } from '../command.ts';

/** After an adoption, `--unmanaged` would write the file without the adopted steps. So that file gets no seal. */
export function sealed(text: string, { flags, operands }: Invocation): string {
  if (flags.unmanaged) return text;
  const { from, fromTerraform, kinds, stack, short, leaveOut } = flags;
  const hash = sha256Hex(JSON.stringify([text, operands, from, fromTerraform, kinds, stack, short, leaveOut]));
  return `${text}# Some APIs were off. The same import replaces this file until you edit it (${hash.slice(0, 12)}).\n`;
}

export async function isReplaceable(file: string, invocation: Invocation): Promise<boolean> {
  const path = resolve(invocation.host.cwd, file);
  const stats = await lstat(path).catch(() => null);
  const text = stats?.isFile() ? await readFile(path, 'utf8').catch(() => '') : '';
  const unsealed = text.slice(0, text.lastIndexOf('\n', text.length - 2) + 1);
  return text !== unsealed && text === sealed(unsealed, invocation);
}
