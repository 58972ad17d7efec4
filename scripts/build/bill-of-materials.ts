import { createHash } from 'node:crypto';
import type { BundledPackage, Manifest } from './bundled-packages.ts';

interface LockFile {
  readonly packages: Readonly<Record<string, { readonly version?: string; readonly integrity?: string }>>;
}

/**
 * The CycloneDX document of the package. The tarball has no `dependencies`, so a scanner finds the bundled packages
 * nowhere else. The document has no time and no path: the same sources always give the same bytes.
 */
export function billOfMaterials(manifest: Manifest, packages: readonly BundledPackage[], lock: LockFile): string {
  const needed = new Set(packages.flatMap(({ needs }) => needs.map(purlOf)));
  const isDirect = (found: Manifest) =>
    manifest.dependencies?.[found.name] === found.version || !needed.has(purlOf(found));
  const contents = {
    metadata: { component: componentOf(manifest, 'application') },
    components: packages.map((found) => ({
      ...componentOf(found, 'library'),
      scope: 'required',
      hashes: tarballHashes(found, lock),
    })),
    dependencies: [{ ...manifest, needs: packages.filter(isDirect) }, ...packages].map((found) => ({
      ref: purlOf(found),
      dependsOn: found.needs.map(purlOf).sort(),
    })),
  };
  const document = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    serialNumber: `urn:uuid:${uuidOf(JSON.stringify(contents))}`,
    version: 1,
    ...contents,
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** The name keeps its scope, and there is no `group`: some scanners look up the name alone. */
function componentOf(found: Manifest, type: 'application' | 'library') {
  const { name, version, license = '' } = found;
  const licence = license.includes(' ') ? { expression: license } : { license: { id: license } };
  return { type, 'bom-ref': purlOf(found), name, version, licenses: [licence], purl: purlOf(found) };
}

function purlOf({ name, version }: Manifest): string {
  return `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;
}

/** The hash of the published tarball, which `npm ci` has checked. */
function tarballHashes({ name, version }: Manifest, lock: LockFile) {
  const [, locked] =
    Object.entries(lock.packages).find(
      ([path, entry]) => path.endsWith(`node_modules/${name}`) && entry.version === version,
    ) ?? [];
  const hash = /\bsha512-(\S+)/.exec(locked?.integrity ?? '')?.[1];
  if (hash === undefined) throw new Error(`package-lock.json has no SHA-512 hash of ${name} ${version}. Run npm ci.`);
  return [{ alg: 'SHA-512', content: Buffer.from(hash, 'base64').toString('hex') }];
}

/** A UUID of version 5's form, taken from the text in place of a random one. */
function uuidOf(text: string): string {
  const hex = createHash('sha256').update(text).digest('hex');
  return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, '$1-$2-5$3-8$4-$5');
}
