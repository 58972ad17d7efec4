// Many of the store's tests send the requests of Terraform's provider, and expect the responses that it needs of Google.
import { expect } from 'vitest';
import type { GoogleEmulatorOptions } from '../../../../src/emulator/google/server.ts';
import { PEOPLED, startEmulator } from '../support.ts';

export const P = 'projects/acme-web';
export const LINK = `https://www.googleapis.com/compute/v1/${P}`;
export const STRICT = { knobs: { strictWorkloads: true } };

/** `api('sqladmin', base)('POST instances', body)` gives the response's JSON. */
async function startApis(options: GoogleEmulatorOptions) {
  const { emulator } = await startEmulator({ seed: PEOPLED, operationPolls: 0, ...options });
  return (service: string, base: string) => async (line: string, body?: object) => {
    const [method = '', path] = line.split(' ');
    const headers = { authorization: 'Bearer a-token', 'x-forwarded-host': `${service}.googleapis.com` };
    const sent = { method, headers, body: body ? JSON.stringify(body) : null };
    return JSON.parse(await (await fetch(`${emulator.url}/${base}/${path}`, sent)).text());
  };
}

/** Any service under any base path, with `strictWorkloads`. */
export const openAny = (knobs = {}) => startApis({ knobs: { ...STRICT.knobs, ...knobs } });

/** One function for each usual service: `sql('POST instances', body)`. */
export async function open(options: GoogleEmulatorOptions = {}) {
  const api = await startApis(options);
  return {
    sql: api('sqladmin', `v1/${P}`),
    run: api('run', `v2/${P}/locations/europe-west1`),
    gke: api('container', `v1/${P}/locations/europe-west1-b`),
    redis: api('redis', `v1/${P}/locations/europe-west1`),
    compute: api('compute', `compute/v1/${P}`),
    dns: api('dns', `dns/v1/${P}`),
    bigquery: api('bigquery', `bigquery/v2/${P}`),
    monitoring: api('monitoring', `v3/${P}`),
    access: api('accesscontextmanager', 'v1'),
  };
}

export const status = (code: number) => ({ error: expect.objectContaining({ code }) });

export const refused = (words: string) => ({
  error: expect.objectContaining({ message: expect.stringContaining(words) }),
});
