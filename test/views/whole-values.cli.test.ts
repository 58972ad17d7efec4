// A report prints each value as it is sent, however much of it looks like the report's own words.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Format, formatsOf } from '../../src/cli/formats.ts';
import { ACCOUNT_ID, type Cloud, ORG, openCloudInside, stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { byHand } from '../support/scenes/watching.ts';
import { casesOf } from '../support/soak.ts';
import { readAnnotations, readMarkdown, readPage } from './support/parsed.ts';

const SINKS = 3;
const SHOP = 'projects/acme-shop';
const BASE = [
  google('media', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'media' }),
  google('shop', 'cloudresourcemanager.projects.ensure', {
    project_id: 'acme-shop',
    parent: '{{ steps.media.resource.name }}',
  }),
  google('billing', 'cloudbilling.projects.link', { project_id: 'acme-shop', billing_account: ACCOUNT_ID }),
  google('apis', 'serviceusage.services.enable', {
    project_id: 'acme-shop',
    services: ['logging.googleapis.com', 'monitoring.googleapis.com', 'secretmanager.googleapis.com'],
  }),
  google('key', 'secretmanager.secrets.ensure', { name: `${SHOP}/secrets/key`, replication: { automatic: {} } }),
];

/** Each undoes its format's own escaping. */
const READERS: Readonly<Record<Format, (printed: string) => string>> = {
  human: (text) => text,
  markdown: (text) => readMarkdown(text).text.replaceAll('\u200b', ''),
  html: (text) => readPage(text).text,
  junit: (text) => readPage(text).text,
  github: (text) =>
    readAnnotations(text)
      .map(({ message }) => message)
      .join('\n'),
  sarif: (text) => text,
  json: (text) => text,
  ndjson: (text) => text,
  terraform: (text) => text,
  dot: (text) => text.replaceAll('\\l', ' ').replaceAll('\\"', '"'),
  mermaid: (text) => text.replaceAll('<br>', ' ').replace(/#(\d+);/g, (_, code) => String.fromCodePoint(Number(code))),
};

/** Each value starts with a mark of its own, by which the test finds every copy of it. */
async function valuesFrom(pieces: readonly string[], seed: number, round: string): Promise<readonly string[]> {
  const separator = fc.constantFrom(' ', '=', ', ', ': ', ' → ', '. ');
  const parts = fc
    .shuffledSubarray([...pieces], { minLength: pieces.length })
    .chain((all) => fc.tuple(...all.map((piece) => separator.map((before) => before + piece))));
  const shapes = await fc.sample(fc.tuple(parts, fc.boolean()), { seed, numRuns: SINKS - 1 });
  return shapes.map(([words, isInBrackets], at) => {
    const text = `${round}${at}zq${words.join('')}`;
    // Such a value is printed without quotes.
    return isInBrackets ? `(${text})` : text;
  });
}

/** One word that only ends in an id. */
async function wordFrom(ids: readonly string[], seed: number, round: string): Promise<readonly string[]> {
  const word = fc.tuple(fc.constantFrom(...'-:/@='), fc.constantFrom(...ids));
  return (await fc.sample(word, { seed, numRuns: 1 })).map((parts) => `${round}wzq${parts.join('')}`);
}

/** The copies of the value that differ from it, or have a title. */
function wrongCopies(text: string, value: string): readonly string[] {
  const [mark = '', rest = ''] = value.split(/(?<=zq)/);
  const [, ...copies] = text.split(mark).map((following) => following.slice(0, rest.length + 20));
  return copies.filter(
    (copy) => !copy.startsWith(rest) || /^"? \((of )?(media|acme-shop|step)\b/.test(copy.slice(rest.length)),
  );
}

/** Runs the line once, and gives its report in each format of its command. */
async function expectWhole(cloud: Cloud, line: string, values: readonly string[]) {
  const [verb = '', ...words] = line.split(' ');
  const formats = formatsOf(verb);
  const { stderr } = await cloud.run([verb, ...words, ...formats.flatMap((one) => ['--out', `${one}=out.${one}`])]);
  const read = (format: Format) => READERS[format](readFileSync(join(cloud.folder, `out.${format}`), 'utf8'));
  const printed = [['stderr', stderr] as const, ...formats.map((format) => [format, read(format)] as const)];
  // A sentence is wrapped at its blanks.
  const reports = new Map(printed.map(([format, text]) => [format, text.replace(/\s+/g, ' ')]));
  for (const [format, text] of reports) {
    expect(text).not.toContain('hunter2');
    const wrong = values.flatMap((value) => wrongCopies(text, value));
    expect(wrong, `${line} as ${format}`).toEqual([]);
  }
  return (format: Format) => reports.get(format) ?? '';
}

function expectAll(text: string, values: readonly string[]): void {
  for (const value of values) expect(text).toContain(value);
}

test.each(Array.from({ length: casesOf(10) }, (_, at) => at + 1))(
  'no format changes a value (seed %i)',
  // In a fresh clone, the first case also transforms the source of each format.
  { timeout: 240_000 },
  async (seed) => {
    const cloud = await openCloudInside();
    cloud.declare(BASE);
    const { report } = await cloud.converge();
    const [folder = '', project = ''] = ['media', 'shop'].map((step) =>
      String(stepAt(report, step).provider_fact?.resource_id),
    );
    const urn = String(stepAt(report, 'key').urn);
    const pieces = [
      folder,
      folder.replace('folders/', ''),
      project,
      `${folder}/sinks/a`,
      urn,
      `${urn} (stack a)`,
      `infra forget ${urn}`,
      'held: a',
      'a → b',
    ];
    const [first = [], second = [], third = []] = await Promise.all(
      ['a', 'b', 'c'].map(async (round, at) => [
        ...(await valuesFrom(pieces, seed * 3 + at, round)),
        ...(await wordFrom([folder, project], seed * 3 + at, round)),
      ]),
    );
    // A drawing has only a resource's name, and room for four lines.
    const [title = ''] = await valuesFrom([folder, `infra forget ${urn}`, 'a → b'], seed, 'd');
    const all = [...first, ...second, ...third, title];
    const declare = (values: readonly string[], more: (value: string) => object) =>
      cloud.declare([
        ...BASE,
        google('version', 'secretmanager.secrets.versions.ensure', {
          secret: `${SHOP}/secrets/key`,
          data: `hunter2 ${pieces.join(' ')}`,
        }),
        google('board', 'monitoring.dashboards.ensure', {
          parent: SHOP,
          displayName: title,
          gridLayout: { columns: 2 },
        }),
        ...values.map((filter, at) =>
          google(`sink${at}`, 'logging.sinks.ensure', {
            name: `${SHOP}/sinks/sink${at}`,
            destination: 'storage.googleapis.com/acme-logs',
            filter,
            ...more(filter),
          }),
        ),
      ]);

    declare(first, (value) => ({ description: `${value}\n${value}` }));
    const create = await expectWhole(cloud, 'plan playbook.yaml', all);
    for (const format of ['human', 'markdown', 'html', 'json', 'ndjson'] as const) expectAll(create(format), first);
    for (const format of ['dot', 'mermaid'] as const) expect(create(format)).toContain(title);
    await cloud.apply(JSON.parse(create('json')).digest);

    declare(second, (filter) => ({ exclusions: [{ name: 'noise', description: folder, filter }] }));
    const edit = await expectWhole(cloud, 'plan playbook.yaml', all);
    expectAll(edit('human'), [...first, ...second, `description: ${folder} (media)`]);
    await expectWhole(cloud, `apply playbook.yaml --confirm ${JSON.parse(edit('json')).digest}`, all);
    expect((await expectWhole(cloud, 'why sink0', all))('human')).toContain(second[0]);

    for (const [at, filter] of third.entries())
      await byHand(cloud, 'ann', `PATCH logging v2/${SHOP}/sinks/sink${at}?updateMask=filter`, { filter });
    for (const line of ['drift playbook.yaml', 'drift playbook.yaml -v', 'plan playbook.yaml -v'])
      expectAll((await expectWhole(cloud, line, all))('human'), [...second, ...third]);
  },
);

test("no format changes a policy's description or an exemption's reason", async () => {
  const cloud = await openCloudInside();
  cloud.declare(BASE);
  const { report } = await cloud.converge();
  const folder = stepAt(report, 'media').provider_fact?.resource_id;
  const [description, reason] = [`azq: none under ${folder} yet.`, `bzq: it leaves ${folder} in May.`];
  const common = { resourceTypes: ['google.logging.sinks'], actionType: 'DENY', description };
  const conditions = { violated: 'true', exempted: 'true', undecided: 'int(resource.destination) > 0' };
  for (const [name, condition] of Object.entries(conditions))
    cloud.writeText(`policies/${name}.json`, JSON.stringify({ ...common, name, condition }));
  const exempt = [{ policy: 'exempted', urn: '*sinks/all', reason }];
  cloud.writeText('infra.yaml', JSON.stringify({ policies: ['policies/*.json'], exempt }));
  const sink = { name: `${SHOP}/sinks/all`, destination: 'storage.googleapis.com/acme-logs' };
  cloud.declare([...BASE, google('sink', 'logging.sinks.ensure', sink)]);
  const plan = await expectWhole(cloud, 'plan playbook.yaml', [description, reason]);
  expectAll(plan('html'), [description, reason, 'POLICY_VIOLATED', 'POLICY_UNDECIDED']);
});

test("an import block has a name whole that ends in a folder's number", async () => {
  const cloud = await openCloudInside();
  cloud.declare(BASE);
  const { report } = await cloud.converge();
  const name = String(stepAt(report, 'media').provider_fact?.resource_id).replace('/', '-');
  await byHand(cloud, 'ann', `POST logging v2/${SHOP}/sinks`, {
    name,
    destination: 'storage.googleapis.com/acme-logs',
  });
  const unmanaged = await expectWhole(cloud, 'orphans playbook.yaml --unmanaged', []);
  expect(unmanaged('terraform')).toContain(`id = "${SHOP}/sinks/${name}" }`);
});
