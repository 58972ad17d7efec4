import { afterEach, expect, test, vi } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { zipOf } from '../../../src/playbook/files/zip.ts';

const LINES = Array.from({ length: 3000 }, (_, n) => `export const value${n % 97} = ${(n * 7919) % 1009};\n`);
const ENTRIES = [
  { name: 'bin/start', bytes: Buffer.from('#!/bin/sh\n'), isExecutable: true },
  { name: 'empty', bytes: Buffer.alloc(0), isExecutable: false },
  { name: 'lib/grüße.js', bytes: Buffer.from(LINES.join('')), isExecutable: false },
];

afterEach(() => vi.unstubAllEnvs());

// Another checksum deploys every user's functions again. See docs/decisions/0021-archives-by-fflate.md.
test.each(['UTC', 'Pacific/Kiritimati', 'America/St_Johns'])(
  'the bytes of an archive are pinned, in %s too',
  (zone) => {
    vi.stubEnv('TZ', zone);
    expect(new Date(2000, 0, 1).getTimezoneOffset() === 0).toBe(zone === 'UTC');
    expect(sha256Hex(zipOf(ENTRIES))).toBe('432ed65b47e4e97b7962d2b13529e7e3eb540b79b9d3d81aa0cedcb1c522a8bc');
  },
);
