import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { inspect } from 'node:util';
import type { HttpResponseResolver } from 'msw';
import { describe, expect, it } from 'vitest';
import {
  CREATE,
  clientFor,
  ENABLE,
  errorBody,
  json,
  MOVE,
  READ,
  raw,
  reset,
  serve,
  silence,
  TOKEN,
} from './loopback.ts';

/** Answers that repeat the Authorization header in every place they have. */
const echoes: readonly (readonly [string, HttpResponseResolver])[] = [
  ['a refusal', (info) => echo(info.request.headers.get('authorization') ?? '')(info)],
  ['HTML', (info) => raw(403, `<html>${info.request.headers.get('authorization')}</html>`)(info)],
  ['a redirect', (info) => raw(302, '', { location: `http://127.0.0.1/${TOKEN}` })(info)],
  ['a server error', (info) => raw(500, `${info.request.headers.get('authorization')}`)(info)],
  ['a resource', (info) => json(200, { name: info.request.headers.get('authorization'), [TOKEN]: 1 })(info)],
  ['a reset', reset],
  ['silence', silence],
];

function echo(header: string): HttpResponseResolver {
  const detail = {
    '@type': `x.${header}`,
    reason: header,
    metadata: { [header]: header },
    violations: [{ type: header, subject: header, description: header }],
  };
  const info = { ...detail, '@type': 'type.googleapis.com/google.rpc.ErrorInfo' };
  return json(400, errorBody(400, header, `${header} \\u0063 ${header.split('').join('\u200b')}`, detail, info));
}

describe('the token', () => {
  it.each(echoes)('appears in no result: %s', async (_what, act) => {
    const server = await serve(act);
    const client = clientFor(server, { limits: act === silence ? { requestMs: 40 } : {} });
    for (const call of [READ, ENABLE, CREATE, MOVE]) {
      const result = await client.call(call);
      expect(inspect(result, { depth: 20 })).not.toContain(TOKEN);
      expect(JSON.stringify(result)).not.toContain(TOKEN);
    }
  });
});

describe('start-up', () => {
  it('loads undici and google-auth-library at the first use only', () => {
    const folder = path.resolve(import.meta.dirname, '../../../../src/providers/google');
    const eager = /^import (?!type\b)[^;]*from '(undici|google-auth-library)'/m;
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
    expect(files.filter((name) => eager.test(readFileSync(path.join(folder, name), 'utf8')))).toEqual([]);
  });
});
