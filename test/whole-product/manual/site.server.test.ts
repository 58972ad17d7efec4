// The manual's site in a real Chromium. Each request is answered from the built files, so no network is reached.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { chromium, type Page } from 'playwright-core';
import { afterAll, afterEach, expect, it, onTestFinished } from 'vitest';
import { lazily } from '../../../src/core/values/value.ts';
import { ROOT } from '../../support/program/cli-process.ts';

const ORIGIN = 'http://127.0.0.1';

await execa(process.execPath, ['scripts/docs/site.mjs'], { cwd: ROOT });
const browser = await chromium.launch({ executablePath: (await execa('which', ['chromium'])).stdout });
afterAll(() => browser.close());

/** A test fails if a page throws, or asks for anything but the site's own files. */
const problems: string[] = [];
afterEach(() => expect(problems.splice(0)).toEqual([]));

async function load(path: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  page.on('pageerror', (error) => problems.push(error.message));
  await page.route('**/*', (route) => {
    const url = new URL(route.request().url());
    const file = join(ROOT, '.site/html', url.pathname.replace(/\/$/, '/index.html'));
    if (url.origin === ORIGIN && existsSync(file)) return route.fulfill({ path: file });
    if (url.pathname !== '/favicon.ico') problems.push(url.href);
    return route.abort();
  });
  await page.goto(ORIGIN + path);
  return page;
}

async function open(path: string): Promise<Page> {
  const page = await load(path);
  onTestFinished(() => page.close());
  return page;
}

/** All searches share a page, because loading the index takes seconds. */
const searchPage = lazily(async () => {
  const page = await load('/');
  await page.getByRole('button', { name: 'Search' }).click();
  return page;
});

/** The links of the search's first three results. */
async function firstResults(words: string): Promise<string> {
  const page = await searchPage();
  const input = page.locator('#localsearch-input');
  const results = page.locator('.VPLocalSearchBox a.result');
  await input.clear();
  await results.first().waitFor({ state: 'detached' });
  await input.fill(words);
  await results.first().waitFor();
  return results.evaluateAll((all) =>
    all
      .slice(0, 3)
      .map((one) => one.getAttribute('href'))
      .join(' '),
  );
}

it('shows a template as it is written', async () => {
  const page = await open('/docs/concepts.html');
  expect(await page.locator('main').textContent()).toContain('{{ steps.orders.resource.name }}');
});

it('leads from the sidebar to a guide', async () => {
  const page = await open('/');
  await page.locator('.VPSidebar').getByText('Run', { exact: true }).click();
  await page.locator('.VPSidebar').getByText('Handling drift').click();
  await page.waitForURL('**/docs/guides/drift.html');
});

it("has a kind's example, inputs, immutable fields, results and Terraform type", async () => {
  const page = await open('/docs/kinds/google.storage.buckets.html');
  const text = await page.locator('main').textContent();
  const parts = ['action: google.storage.buckets.ensure', 'storageClass', 'selfLink', 'google_storage_bucket'];
  for (const part of parts) expect(text).toContain(part);
  expect(text).toMatch(/needs another resource: [^.]*location/);
});

it("keeps a kind's results out of its inputs, and opens the fields of an object", async () => {
  const page = await open('/docs/kinds/google.storage.buckets.html');
  const inputs = await page.locator('main > div > div > table td:first-child').allTextContents();
  expect(inputs).toContain('lifecycle');
  expect(inputs).not.toContain('selfLink');
  await page.getByText('The fields of lifecycle').click();
  expect(await page.getByRole('cell', { name: /^rule\.\s?condition\.\s?age$/ }).isVisible()).toBe(true);
});

it("starts a kind's inputs with those of its example, folds a long enum, and links to Google", async () => {
  const page = await open('/docs/kinds/google.sqladmin.instances.html');
  const inputs = page.locator('main > div > div > table');
  const names = await inputs.locator('td:first-child').allTextContents();
  expect(names.slice(0, 4)).toEqual(['project', 'region', 'databaseVersion', 'settings']);
  expect(await inputs.locator('details:not([open])').first().textContent()).toContain('POSTGRES_16');
  const link = page.getByRole('link', { name: "Google's documentation" });
  expect(await link.getAttribute('href')).toBe('https://cloud.google.com/sql/docs');
});

it('has a page for a generic kind that the manual uses', async () => {
  const text = await (await open('/docs/kinds/google.storage.buckets.objects.html')).locator('main').textContent();
  for (const part of [
    'action: google.storage.buckets.objects.ensure',
    'instead of content',
    'google_storage_bucket_object',
  ])
    expect(text).toContain(part);
});

it.each([
  ['google_sql_database_instance', 'kinds/google.sqladmin.instances'],
  ['DIGEST_STALE', 'reference/errors'],
  ['rename a step', 'guides/moving'],
  ['rotate a service account key', 'reference/secrets'],
  ['delete bucket', 'reference/deletion.html#delete-a-bucket'],
  ['firewall opened by hand', 'guides/drift.html#drift-find-a-change-made-by-hand'],
  ['only these members have role', 'reference/grants'],
  ['google_storage_bucket_object', 'kinds/google.storage.buckets.objects'],
  ['give a group read access to a bucket', 'playbook.html#give-a-group-access'],
  ['dev and prod from one playbook', 'guides/environments'],
  ['stop managing a resource without deleting it', 'guides/moving.html#stop-managing'],
  ['set an environment variable on cloud run', 'cookbook/google'],
  ['delete objects after 30 days', 'cookbook/google.html#create-a-private-storage-bucket'],
  ['google_storage_bucket_iam_member', 'kinds/google.iam.bindings'],
  ['variables', 'guides/environments'],
  ['workload identity', 'workloads.html#workload-identity'],
  ['pre-commit', 'command-line.html#check-before-a-commit'],
  ['rollback', 'guides/releasing'],
  ['state list', 'commands/show'],
  ['auto-approve', 'command-line.html#applying-from-a-script'],
  ['default labels', 'playbook.html#default-labels'],
  ['coding agent', 'guides/coding-agents'],
  ['commit .infra', 'guides/teams'],
  ['import into prod only', 'guides/existing-resources'],
  ['pull requests yandex', 'guides/yandex-pipeline'],
  ['preview each pull request', 'docs/ci'],
  ['pipeline roles', 'guides/pipeline-roles'],
  ['clean up a project', 'guides/cleaning-up'],
  ['watch terraform', 'guides/watching-terraform'],
  ['watch terraform on yandex', 'guides/yandex-pipeline'],
  ['coming from terraform', 'guides/from-terraform'],
  ['noetl', 'guides/noetl'],
  ['landing zone', 'guides/landing-zone'],
  ['library', 'guides/library'],
  ['test a module', 'guides/modules'],
  ['forbid changes', 'guides/policies'],
  ['interrupted apply', 'guides/troubleshooting'],
  ['upgrading', 'command-line.html#upgrading'],
  ['replace a resource', 'reference/replacing'],
  ['--target', 'commands/plan'],
  ['infra log', 'commands/log'],
])('finds %s among the first three results', async (words, path) => {
  expect(await firstResults(words)).toContain(path);
});

it.each(['yandex postgresql', 'google dns record'])(
  "ranks no grant's list of Terraform types for %s",
  async (words) => {
    expect(await firstResults(words)).not.toMatch(/iam\.\w+\.html#[\w-]*terraform/);
  },
);
