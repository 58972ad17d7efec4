// What the build says about the packages in its bundles: the CycloneDX file and the licence notices.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { thirdPartyLicences } from '../../../scripts/build/third-party-licences.ts';
import { builtCli } from '../../support/program/built-cli.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

interface Component {
  readonly name: string;
  readonly version: string;
  readonly purl: string;
}

const DIST = dirname(await builtCli());
const built = (name: string) => readFileSync(join(DIST, name), 'utf8');
const readJson = (path: string) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
const releaseOf = ({ name, version }: Omit<Component, 'purl'>) => `${name} ${version}`;

const BOM: {
  metadata: { component: Component };
  components: Component[];
  dependencies: { ref: string; dependsOn: string[] }[];
} = JSON.parse(built('sbom.cdx.json'));

/** Taken from the source maps, which the bundler writes by itself. dagre's published file has graphlib inside. */
function bundledReleases(): readonly string[] {
  const maps = readdirSync(DIST).filter((name) => name.endsWith('.map'));
  const sources: string[] = maps.flatMap((name) => JSON.parse(built(name)).sources);
  const folders = sources.flatMap((path) => /^\.\.\/(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(path)?.[1] ?? []);
  const all = new Set([...folders, 'node_modules/@dagrejs/graphlib']);
  return [...new Set([...all].map((folder) => releaseOf(readJson(`${folder}/package.json`))))].sort();
}

describe('the bill of materials', () => {
  it('lists exactly the packages whose code is in the bundles, in order', () => {
    expect(BOM.components.map(releaseOf)).toEqual(bundledReleases());
    expect(BOM.components.map(({ name }) => name)).toEqual(expect.arrayContaining(['undici', 'yaml', 'pg']));
  });

  it("gives a package's purl, licence and the hash of its tarball", () => {
    const { version, integrity } = readJson('package-lock.json').packages['node_modules/@bufbuild/protobuf'];
    expect(BOM).toMatchObject({ bomFormat: 'CycloneDX', specVersion: '1.6' });
    expect(BOM.components.find(({ name }) => name === '@bufbuild/protobuf')).toMatchObject({
      type: 'library',
      purl: `pkg:npm/%40bufbuild/protobuf@${version}`,
      licenses: [{ expression: '(Apache-2.0 AND BSD-3-Clause)' }],
      hashes: [{ alg: 'SHA-512', content: Buffer.from(integrity.slice('sha512-'.length), 'base64').toString('hex') }],
    });
  });

  it('leads from infra to every package, and to nothing else', () => {
    const reached = new Set([BOM.metadata.component.purl]);
    for (const purl of reached)
      for (const next of BOM.dependencies.find(({ ref }) => ref === purl)?.dependsOn ?? []) reached.add(next);
    expect([...reached].slice(1).sort()).toEqual(BOM.components.map(({ purl }) => purl).sort());
  });

  it('has no address, path or time, so every machine builds the same file', () => {
    expect(built('sbom.cdx.json')).not.toMatch(/:\/\/|node_modules|"\/|timestamp/);
  });
});

describe('the licence notices', () => {
  const notices = built('THIRD-PARTY-LICENCES.txt').split(/^-{80}\n\n/m);
  const noticeOf = (name: string) => notices.find((notice) => notice.startsWith(`${name} `));

  it('have a whole text for every bundled package', () => {
    const isWhole = (notice: string) => /AS IS/.test(notice) && /Copyright/i.test(notice) && notice.length > 650;
    const whole = notices.filter(isWhole).map((notice) => notice.split(',')[0]);
    expect(whole).toEqual([...bundledReleases(), "The names of Google's roles"]);
  });

  it("credit Google's list of service agents", () => {
    expect(thirdPartyLicences([])).toMatch(/docs\/service-agents.*Google LLC.*CC BY 4\.0.*cloud-foundation-fabric/s);
  });

  it('take the text from the README or the code of a package without a licence file', () => {
    expect(noticeOf('pg-types')).toMatch(/Brian M\. Carlson.*Permission is hereby granted/s);
    expect(noticeOf('@bufbuild/protobuf')).toMatch(/Buf Technologies.*Google Inc.*Redistribution.*END OF TERMS/s);
  });

  it.each([
    ['has no text', 'MIT', 'README.md'],
    ['only links to its text', 'MIT', 'LICENSE'],
    ['has the text of one of its two licences', '(Apache-2.0 AND MIT)', 'LICENSE'],
    ['has an unknown licence', 'GPL-3.0-only', 'LICENSE'],
  ])('refuse a package that %s', (_, license, file) => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, file), '## License\n\nSee the project page.\n');
    const found = { name: 'left-pad', version: '1.0.0', license, folder, files: [] };
    expect(() => thirdPartyLicences([found])).toThrow('left-pad 1.0.0 is bundled, but the text of its licence');
  });
});
