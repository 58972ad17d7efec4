import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, mkdtemp, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { causeOf, detailText } from '../../../src/core/diagnostics.ts';
import { readNonEmptyFile, readTextFile } from '../../../src/playbook/files/playbook-files.ts';

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'infra-files-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

async function reason(name: string): Promise<string> {
  const why = await readNonEmptyFile(join(folder, name), name).then(() => expect.unreachable('it was read'), causeOf);
  expect(why.code).toBe('FILE_UNREADABLE');
  return detailText(why);
}

describe('a file', () => {
  it('is read as UTF-8 without its byte order mark; its bytes stay as they are', async () => {
    await writeFile(join(folder, 'good.yaml'), '\uFEFFä: 1\n');
    const result = await readTextFile(join(folder, 'good.yaml'));
    expect(result).toMatchObject({ text: 'ä: 1\n' });
    expect(result.bytes.length).toBe(9);
  });

  it('may end its lines with carriage returns alone', async () => {
    await writeFile(join(folder, 'mac.yaml'), 'a: 1\rb: 2\r');
    expect((await readTextFile(join(folder, 'mac.yaml'))).text).toBe('a: 1\nb: 2\n');
  });

  it('is read from UTF-16, as PowerShell writes it', async () => {
    await writeFile(join(folder, 'utf16.yaml'), '\uFEFFä: 1\r\n', 'utf16le');
    expect(await readTextFile(join(folder, 'utf16.yaml'))).toMatchObject({ text: 'ä: 1\r\n' });
  });

  it('that is missing, a folder, a symlink loop, empty, binary, not UTF-8 or too large says so', async () => {
    await mkdir(join(folder, 'dir'));
    await symlink('loop', join(folder, 'loop'));
    await writeFile(join(folder, 'empty'), ' \n');
    await writeFile(join(folder, 'binary'), new Uint8Array([1, 0, 2]));
    await writeFile(join(folder, 'latin'), new Uint8Array([0x61, 0xe4, 0x62]));
    await writeFile(join(folder, 'large'), 'x');
    await truncate(join(folder, 'large'), 64 * 1024 * 1024 + 1);
    expect(await reason('missing')).toContain('does not exist');
    expect(await reason('good.yaml/x')).toContain('does not exist');
    expect(await reason('dir')).toContain('is a folder');
    expect(await reason('loop')).toContain('loop of symbolic links');
    expect(await reason('empty')).toContain('is empty');
    expect(await reason('binary')).toContain('is not UTF-8 text');
    expect(await reason('latin')).toContain('is not UTF-8');
    expect(await reason('large')).toContain('larger than 64 MiB');
    expect(await reason('n'.repeat(5000))).toContain('name that is too long');
  });

  it('that is a pipe to which nobody writes, a socket or a device is refused, not waited for', async () => {
    execFileSync('mkfifo', [join(folder, 'fifo')]);
    const server = createServer().listen(join(folder, 'sock'));
    await once(server, 'listening');
    expect(await reason('fifo')).toContain('is a named pipe, not a file');
    expect(await reason('sock')).toContain('is a socket, not a file');
    server.close();
    for (const path of ['/dev/zero', '/dev/null']) await expect(readTextFile(path)).rejects.toThrow('FILE_UNREADABLE');
  });

  it.skipIf(process.getuid?.() === 0)('that may not be read says so', async () => {
    await writeFile(join(folder, 'secret'), 'a: 1');
    await chmod(join(folder, 'secret'), 0);
    expect(await reason('secret')).toContain('permission denied');
  });
});
