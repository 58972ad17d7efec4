import { expect } from 'vitest';
import { parse } from 'yaml';
import { parseSeed } from '../../../../src/cli/commands/emulator/seed-file.ts';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { topic, WEB } from '../support/steps.ts';

const PAGE_URL = 'http://127.0.0.1:8089';

/** Serves the reader's seed on a free port, which takes the place of the page's port. */
async function serve(reader: Reader, token = 'anything'): Promise<string> {
  const seed = parseSeed(parse(reader.read('seed.yaml')));
  const options = { seed, ...(seed.callers && { tokens: seed.callers }) };
  const { url } = closeAfterwards(await startGoogleEmulator(options));
  reader.write('shop.yaml', reader.read().replace(/http:\/\/127\.0\.0\.1:\d+/, url));
  reader.env = { INFRA_TOKEN: token };
  reader.addsEmulatorFlag = false;
  reader.blocks = reader.blocks.map((block) => ({ ...block, text: block.text.replaceAll(PAGE_URL, url) }));
  return url;
}

const failingApply = (reader: Reader, url: string) => reader.run(['apply', 'shop.yaml', '--allow-endpoint', url]);

followPage('docs/reference/emulator.md', {
  'The emulators': (reader) => reader.add(topic('orders')),
  'As a server': async (reader) => {
    expect(reader.take()).toContain('--seed seed.yaml');
    reader.write('seed.yaml', reader.take());
    await reader.next();
    reader.add(topic('orders'));
    await serve(reader);
    await reader.next();
    expect(reader.printed).toContain('0 to create');
    expect(reader.take()).toContain('gcloud projects list');
  },
  'Callers and permissions': async (reader) => {
    await reader.after('As a server');
    reader.write('seed.yaml', reader.read('seed.yaml') + reader.take());
    reader.add(topic('events'));
    const { code, stdout, stderr } = await failingApply(reader, await serve(reader, 'ci-token'));
    expect(code).not.toBe(0);
    expect(stdout + stderr).toContain('pubsub.topics.create');
  },
  'Operations that fail': async (reader) => {
    await reader.after('As a server');
    const url = await serve(reader);
    const [, address = '', body = ''] = /^curl (\S+) -d '(.*)'/s.exec(reader.take()) ?? [];
    expect(new URL(address).origin).toBe(url);
    expect((await fetch(address, { method: 'POST', body })).ok).toBe(true);
    reader.add(WEB);
    const { code, stdout, stderr } = await failingApply(reader, url);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toContain('The container failed.');
  },
  "Other people's emulators": async (reader) => {
    reader.add(topic('orders'));
    await reader.next();
    await reader.type('infra validate shop.yaml');
  },
});
