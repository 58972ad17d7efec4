import { expect } from 'vitest';
import { parse } from 'yaml';
import { parseSeed } from '../../../../src/cli/commands/emulator/seed-file.ts';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { runInfra } from '../../../support/program/cli-host.ts';
import { environment } from '../../../support/program/cli-process.ts';
import { followPage, type Reader } from '../support/reader.ts';

const PAGE_URL = 'http://127.0.0.1:8089';
const TOPIC = '- { step: orders, action: google.pubsub.topics.ensure, input: { name: orders } }';
const SERVICE = `
- step: web
  action: google.run.services.ensure
  input: { name: web, template: { containers: [{ image: us-docker.pkg.dev/cloudrun/container/hello }] } }`;

/** Serves the reader's seed on a free port, which takes the place of the page's port. */
async function serve(reader: Reader): Promise<string> {
  const seed = parseSeed(parse(reader.read('seed.yaml')));
  const options = { seed, ...(seed.callers && { tokens: seed.callers }) };
  const { url } = closeAfterwards(await startGoogleEmulator(options));
  reader.write('shop.yaml', reader.read().replace(/http:\/\/127\.0\.0\.1:\d+/, url));
  reader.run = (words) => {
    const { folder } = reader;
    const env = environment(folder, { NO_COLOR: '1', INFRA_TOKEN: 'anything', ...reader.env });
    const typed = words.map((word) => word.replace(PAGE_URL, url));
    return runInfra(typed, { tty: true, answers: ['yes'], cwd: folder, home: folder, env });
  };
  return url;
}

const failingApply = (reader: Reader) => reader.run(['apply', 'shop.yaml', '--allow-endpoint', PAGE_URL]);

followPage('docs/reference/emulator.md', {
  'The emulators': (reader) => reader.add(TOPIC),
  'As a server': async (reader) => {
    expect(reader.take()).toContain('--seed seed.yaml');
    reader.write('seed.yaml', reader.take());
    await reader.next();
    reader.add(TOPIC);
    await serve(reader);
    await reader.next();
    expect(reader.printed).toContain('0 to create');
    expect(reader.take()).toContain('gcloud projects list');
  },
  'Callers and permissions': async (reader) => {
    await reader.after('As a server');
    reader.write('seed.yaml', reader.read('seed.yaml') + reader.take());
    reader.env = { INFRA_TOKEN: 'ci-token' };
    reader.add(TOPIC.replaceAll('orders', 'events'));
    await serve(reader);
    const { code, stdout, stderr } = await failingApply(reader);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toContain('pubsub.topics.create');
  },
  'Operations that fail': async (reader) => {
    await reader.after('As a server');
    const url = await serve(reader);
    const [, address = '', body = ''] = /^curl (\S+) -d '(.*)'/s.exec(reader.take()) ?? [];
    expect((await fetch(address.replace(PAGE_URL, url), { method: 'POST', body })).ok).toBe(true);
    reader.add(SERVICE);
    const { code, stdout, stderr } = await failingApply(reader);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toContain('The container failed.');
  },
  "Other people's emulators": async (reader) => {
    reader.add(TOPIC);
    await reader.next();
    await reader.type('infra validate shop.yaml');
  },
});
