// A report prints each value as it is sent, however much of it looks like the report's own words.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ACCOUNT_ID, type Cloud, ORG, openCloudInside, stepAt } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { byHand } from '../support/scenes/watching.ts';
import { casesOf } from '../support/soak.ts';
import { readAnnotations, readMarkdown, readPage } from './support/parsed.ts';

const SINKS = 8;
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
    services: ['logging.googleapis.com', 'secretmanager.googleapis.com'],
  }),
  google('key', 'secretmanager.secrets.ensure', { name: `${SHOP}/secrets/key`, replication: { automatic: {} } }),
];

/** Each undoes its format's own escaping. */
const READERS: Readonly<Record<string, (printed: string) => string>> = {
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
};

/** Each value starts with a mark of its own, by which the test finds every copy of it. */
function valuesFrom(pieces: readonly string[], seed: number, round: string): readonly string[] {
  const piece = fc.tuple(fc.constantFrom(' ', '=', ', ', ': ', ' → ', '. '), fc.constantFrom(...pieces));
  const shapes = fc.sample(fc.tuple(fc.array(piece, { minLength: 2, maxLength: 5 }), fc.boolean()), {
    seed,
    numRuns: SINKS,
  });
  return shapes.map(([parts, isInBrackets], at) => {
    const text = `${round}${at}zq${parts.flat().join('')}`;
    // Such a value is printed without quotes.
    return isInBrackets ? `(${text})` : text;
  });
}

async function expectWhole(cloud: Cloud, line: string, values: readonly string[], formats = Object.keys(READERS)) {
  const { stdout, stderr } = await cloud.run([
    ...line.split(' '),
    ...formats.flatMap((one) => ['--out', `${one}=out.${one}`]),
  ]);
  const reports = formats.map(
    (format) => READERS[format]?.(readFileSync(join(cloud.folder, `out.${format}`), 'utf8')) ?? '',
  );
  for (const [at, report] of [...reports, stderr].entries()) {
    expect(report).not.toContain('hunter2');
    // A sentence is wrapped at its blanks.
    const text = report.replace(/\s+/g, ' ');
    for (const value of values) {
      const [mark = '', rest = ''] = value.split(/(?<=zq)/);
      for (const following of text.split(mark).slice(1)) {
        expect(following.slice(0, rest.length), `${line} as ${formats[at] ?? 'stderr'}`).toBe(rest);
        expect(following.slice(rest.length)).not.toMatch(/^"? \((of )?(media|acme-shop|step)\b/);
      }
    }
  }
  return stdout + stderr;
}

function expectAll(text: string, values: readonly string[]): void {
  for (const value of values) expect(text).toContain(value);
}

test.each(Array.from({ length: casesOf(10) }, (_, at) => at + 1))(
  'no format changes a value (seed %i)',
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
    const [first = [], second = [], third = []] = ['a', 'b', 'c'].map((round, at) =>
      valuesFrom(pieces, seed * 3 + at, round),
    );
    const all = [...first, ...second, ...third];
    const declare = (values: readonly string[], more: (value: string) => object) =>
      cloud.declare([
        ...BASE,
        google('version', 'secretmanager.secrets.versions.ensure', {
          secret: `${SHOP}/secrets/key`,
          data: `hunter2 ${pieces.join(' ')}`,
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
    expectAll(await expectWhole(cloud, 'plan playbook.yaml', all), first);
    await cloud.applied();

    declare(second, (filter) => ({ exclusions: [{ name: 'noise', description: folder, filter }] }));
    const edit = await expectWhole(cloud, 'plan playbook.yaml', all);
    expectAll(edit, [...first, ...second, `description: ${folder} (media)`]);
    await expectWhole(cloud, 'plan playbook.yaml -v', all);
    await expectWhole(cloud, `apply playbook.yaml --confirm ${/Digest: (\w+)/.exec(edit)?.[1]}`, all);
    expect(await expectWhole(cloud, 'why sink0', all, ['human'])).toContain(second[0]);

    for (const [at, filter] of third.entries())
      await byHand(cloud, 'ann', `PATCH logging v2/${SHOP}/sinks/sink${at}?updateMask=filter`, { filter });
    for (const line of ['drift playbook.yaml', 'drift playbook.yaml -v', 'plan playbook.yaml -v'])
      expectAll(await expectWhole(cloud, line, all), [...second, ...third]);
  },
);
