import { ACCOUNT, PEOPLED, startEmulator } from '../../../emulator/google/support.ts';

const SEED = { ...PEOPLED, projects: [{ projectId: 'acme-web', billingAccountName: ACCOUNT }] };

/** The seed's values for the recorder's placeholders. */
const SEEDED = {
  projectId: 'acme-web',
  organizationID: '123456789012',
  billingAccountID: '0A1B2C-3D4E5F-6A7B8C',
  folderID: '1001',
  uniqueId: 'shop',
};
/** The target of moves, which has no placeholder. */
const OTHER_FOLDER = { recorded: '123451002', seeded: '1002' };

/** Placeholders that stand for a value of the latest answer. */
const CARRIED_OVER = {
  folderID: /"name": ?"folders\/(\d+)"/,
  operationID: /"name": ?"operations\/(.+?)"/,
  etag: /"etag": ?"(.+?)"/,
  projectNumber: /"projectNumber": ?"(\d+)"/,
};

/** Google documents a service's `config`, and the recordings have none. */
const UNRECORDED = /(^|\.)config\.(name|title)$/;

/** Sends a transcript's requests to the emulator, and lists the answers that differ in status or in their fields. */
export async function transcriptDifferences(transcript: string): Promise<readonly string[]> {
  const { emulator } = await startEmulator({ seed: SEED });
  const values = new Map<string, string | undefined>(Object.entries(SEEDED));
  const fill = (text: string) =>
    text
      .replace(/\$\{(\w+)\}/g, (placeholder, name: string) => values.get(name) ?? placeholder)
      .replace(CARRIED_OVER.etag, `"etag": "${values.get('etag')}"`)
      .replace(OTHER_FOLDER.recorded, OTHER_FOLDER.seeded);
  const differences = new Set<string>();
  for (const { method, url, body, status, answer } of transcript.split(/^---$/m).map(parseExchange)) {
    const { host, pathname, search } = new URL(fill(url));
    const response = await fetch(emulator.url + pathname + search, {
      method,
      headers: { authorization: 'Bearer a-token', 'x-forwarded-host': host },
      body: body === undefined ? null : fill(body),
    });
    const text = await response.text();
    const found = response.status === status ? fieldDifferences(text, answer) : [`answers ${response.status}`];
    for (const difference of found) differences.add(`${host.split('.')[0]} ${method} ${difference}`);
    for (const [name, pattern] of Object.entries(CARRIED_OVER))
      values.set(name, pattern.exec(text)?.[1] ?? values.get(name));
  }
  return [...differences];
}

function parseExchange(text: string) {
  const [request = '', status, response = ''] = text.trim().split(/^(\d{3}) .*$/m);
  const [method = '', url = ''] = request.split(/\s/);
  const bodyOf = (message: string) => /^\{.*/ms.exec(message)?.[0];
  return { method, url, body: bodyOf(request), status: Number(status), answer: bodyOf(response) ?? '{}' };
}

function fieldDifferences(answered: string, recorded: string): readonly string[] {
  const [ours, theirs] = [fieldsOf(JSON.parse(answered)), fieldsOf(JSON.parse(recorded))];
  return [
    ...theirs.filter((field) => !ours.includes(field)).map((field) => `lacks ${field}`),
    ...ours.filter((field) => !theirs.includes(field) && !UNRECORDED.test(field)).map((field) => `adds ${field}`),
  ];
}

function fieldsOf(value: unknown, path: readonly string[] = []): readonly string[] {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  if (entries.length === 0) return path.length === 0 ? [] : [path.join('.')];
  return entries.flatMap(([key, item]) => fieldsOf(item, Array.isArray(value) ? path : [...path, key]));
}
