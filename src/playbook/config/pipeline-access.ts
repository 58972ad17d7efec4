// The file of values that `infra init --access` adds to, and that a pipeline's bootstrap reads.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod/mini';
import { throwErrors } from '../../core/diagnostics.ts';
import type { AccessEntry } from '../../core/documents/pipeline-access.ts';
import { readTextFile } from '../files/playbook-files.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { checkShape, literalValue } from '../yaml/parse-with-schema.ts';
import { readYaml } from '../yaml/read.ts';
import { rootMap } from '../yaml/wrong-files.ts';
import type { DriftIgnore } from './project.ts';

export const ACCESS_FILE = 'pipeline-access.yaml';

/** A key is null once a person has deleted its last line. */
function accessShape() {
  const list = z.nullish(z.array(z.string()));
  const mapOf = <T extends z.ZodMiniType>(value: T) => z.nullish(z.record(z.string(), value));
  const environment = z.strictObject({
    projects: list,
    apis: mapOf(list),
    reads: mapOf(list),
    grants: mapOf(mapOf(list)),
    creator_grants: list,
  });
  return z.strictObject({ permissions: mapOf(list), environments: z.record(z.string(), environment) });
}

/** The values of a YAML file as they are written. Throws DiagnosticError. */
export function valuesIn<T>(file: string, text: string, shape: z.ZodMiniType<T>): T | null {
  const findings = new Findings();
  const node = rootMap(readYaml(text, file, findings), { what: file, code: 'CONFIG_INVALID' }, findings);
  const values = node && checkShape(shape, { key: file, value: literalValue(node), node, findings }, 'CONFIG_INVALID');
  throwErrors(findings.list());
  return values;
}

/** The elements of all lists below some nested maps. */
export function entriesIn(value: unknown, keys: readonly string[] = []): readonly AccessEntry[] {
  if (Array.isArray(value)) return value.map((one) => ({ keys, value: String(one) }));
  return Object.entries(value ?? {}).flatMap(([key, inner]) => entriesIn(inner, [...keys, key]));
}

/** Null if the folder lacks the file, or it is empty. Throws DiagnosticError. */
export async function readAccessFile(folder: string) {
  const path = join(folder, ACCESS_FILE);
  const text = existsSync(path) ? (await readTextFile(path, ACCESS_FILE)).text : '';
  return text.trim() === ''
    ? null
    : { text, entries: entriesIn(valuesIn(ACCESS_FILE, text, accessShape())?.environments) };
}

interface IgnoreConfig {
  readonly file: string | null;
  readonly ignore: readonly DriftIgnore[];
}

/**
 * The entries of infra.yaml's `ignore`, and the findings that a pipeline expects: the grants that an applier gets by
 * creating its projects, and for `orphans` the projects themselves, which may have no step.
 */
export async function withPipelineIgnores(
  config: IgnoreConfig,
  verb: 'drift' | 'orphans',
): Promise<readonly DriftIgnore[]> {
  // A playbook may have that name. Without these entries, a report only has more findings.
  const file = config.file === null ? null : await readAccessFile(dirname(config.file)).catch(() => null);
  const listed = (key: string) => file?.entries.filter(({ keys }) => keys[1] === key).map(({ value }) => value) ?? [];
  const ignore = (urn: string, reason: string) => ({ urn, field: null, until: null, reason, isImplied: true });
  const projects = verb === 'orphans' ? listed('projects') : [];
  return [
    ...config.ignore,
    ...listed('creator_grants').map((urn) => ignore(urn, 'the pipeline creates this project')),
    ...projects.map((id) => ignore(`google:cloudresourcemanager:project:${id}`, 'the pipeline works in this project')),
  ];
}
