import { readdirSync, readFileSync } from 'node:fs';
import { satisfies } from 'semver';
import { expect, test } from 'vitest';
import { sourceFiles } from './source-files.ts';

interface Locked {
  readonly license?: string;
  readonly resolved?: string;
  readonly deprecated?: string;
  readonly hasInstallScript?: true;
  readonly engines?: { readonly node?: string };
}

const readJson = (file: string) => JSON.parse(readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8'));
const manifest = readJson('package.json');
const locked = Object.entries<Locked>(readJson('package-lock.json').packages);

const PERMISSIVE = /^(MIT|Apache-2\.0|ISC|BlueOak-1\.0\.0|BSD-[23]-Clause|0BSD)$/;
/** Only tests load Vite's CSS compiler and axe (MPL-2.0). */
const NEVER_BUNDLED = /\/(lightningcss|axe-core$)/;

test('the dependencies are the packages that the source imports', () => {
  const imported = sourceFiles()
    .flatMap(({ imports }) => imports)
    .filter(({ target }) => !/^(src\/|node:)/.test(target))
    .map(({ target }) => /^(@[^/]+\/)?[^/]+/.exec(target)?.[0]);
  // @bufbuild/cel has it as a peer.
  const expected = new Set([...imported, '@bufbuild/protobuf']);
  // The library imports its own types.
  expected.delete(manifest.name);
  expect(Object.keys(manifest.dependencies)).toEqual([...expected].sort());
});

test('every dependency is pinned to one version', () => {
  const pins = Object.entries<string>({ ...manifest.dependencies, ...manifest.devDependencies });
  expect(pins.filter(([, pin]) => !/^\d+\.\d+\.\d+$/.test(pin))).toEqual([]);
});

test('every package has a permissive licence', () => {
  const isPermissive = (licence = '') =>
    licence
      .replace(/[()]/g, '')
      .split(' OR ')
      .some((choice) => choice.split(' AND ').every((one) => PERMISSIVE.test(one)));
  expect(locked.filter(([path, { license }]) => !isPermissive(license) && !NEVER_BUNDLED.test(path))).toEqual([]);
});

test("no source file names Yandex's SDK, so it can't enter the bundle", () => {
  const source = new URL('../../src/', import.meta.url);
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  expect(files.filter((file) => readFileSync(new URL(file, source), 'utf8').includes('@yandex-cloud/'))).toEqual([]);
});

test('the lock file names no registry', () => {
  expect(locked.filter(([, { resolved }]) => resolved !== undefined)).toEqual([]);
});

test('npm ci has no package to warn of', () => {
  const warned = locked.filter(([path, { deprecated, engines, hasInstallScript }]) => {
    const isUndecided = hasInstallScript && !(path.replace(/.*node_modules\//, '') in manifest.allowScripts);
    return isUndecided || deprecated !== undefined || !satisfies('26.0.0', engines?.node ?? '*');
  });
  expect(warned.map(([path]) => path)).toEqual([]);
});
