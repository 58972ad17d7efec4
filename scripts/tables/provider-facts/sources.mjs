// The two things that a table of the provider's knowledge is made from: magic-modules, and our API tables.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { loadSource } from '../../build/load-source.ts';
import { refuse } from '../inputs.mjs';

const COMMIT = 'd57784406a';

/** Returns the folder, if it is the right checkout. */
export function checkedOut(checkout) {
  if (!existsSync(join(checkout, 'mmv1/products')))
    refuse(`${checkout} has no mmv1/products. Name a checkout of GoogleCloudPlatform/magic-modules at ${COMMIT}.`);
  // An unpacked archive does not tell its commit.
  if (existsSync(join(checkout, '.git'))) {
    const head = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: checkout, encoding: 'utf8' });
    if (!head.startsWith(COMMIT)) refuse(`${checkout} is at ${head.trim()}. Check out ${COMMIT}, or change COMMIT.`);
  }
  return checkout;
}

export async function loadTables() {
  const { GENERIC_KINDS, Field, majorVersion, ...others } = await loadSource(`
    export { GENERIC_KINDS } from './src/providers/google/actions.ts';
    export { descriptionsIn } from './src/providers/google/describe/field-descriptions.ts';
    export { Field } from './src/providers/google/generic/model/field.ts';
    export { profileOf } from './src/providers/google/generic/model/profile.ts';
    export { idsIn } from './src/providers/google/tables/names.ts';
    export { majorVersion } from './src/providers/google/tables/provider-facts.ts';
    export { serviceNames } from './src/providers/google/tables/tables.ts';
  `);
  /** The collections that can be written, in every version, stable ones first. */
  const writableCollections = (service) =>
    GENERIC_KINDS.kindsOf(service).flatMap((kind) => {
      const { api } = GENERIC_KINDS.named(kind);
      return api.versions
        .flatMap((version) => api.collections(version))
        .filter((one) => one.type !== undefined && `${service}.${one.kind}` === kind)
        .map((one) => ({ ...one, schema: new Field(one), major: majorVersion(one.version) }));
    });
  return { ...others, majorVersion, writableCollections };
}
