// Reads the earlier report of `--known`.

import { resolve } from 'node:path';
import * as z from 'zod/mini';
import { DANGER_KINDS, dangersOfPastChange } from '../../core/changes/dangers.ts';
import { differencesOf } from '../../core/changes/differences.ts';
import { advice, finished } from '../../core/command-hints.ts';
import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import type { Authored } from '../../core/documents/authors-and-unmanaged.ts';
import { lastingUsers } from '../../core/documents/authors-and-unmanaged.ts';
import { VERDICTS } from '../../core/documents/enums.ts';
import type { KnownFindings, TrackedFinding } from '../../core/news/finding-lifecycle.ts';
import {
  type Finding,
  findingsOfEntry,
  findingsOfGrant,
  findingsOfOrphan,
  findingsOfUnmanaged,
  findingsOfViolation,
  showsHidden,
  violationName,
} from '../../core/news/findings.ts';
import { addressMark, marksOfShownField, sightMark } from '../../core/news/how-findings-end.ts';
import { grantName, trackedInEntry } from '../../core/news/nightly-report.ts';
import { storedAuthor } from '../../core/news/stored-author.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { exceededLimit } from '../../core/text/json-limits.ts';
import { decodeText, NOT_TEXT } from '../../core/text/text-encoding.ts';
import { withoutPassword } from '../../core/text/urls.ts';
import { isRelated, withoutPositions } from '../../core/value-paths.ts';
import { type JsonObject, objectOf, orNull } from '../../core/values/value.ts';
import { readBytes } from '../../playbook/files/read-bytes.ts';
import { ProviderCatalogues } from '../wiring/catalogues.ts';
import type { Call } from './call.ts';

const [text, maybeText, json] = [z.string(), z.nullable(z.string()), z.json()];
const optionalList = <Keys extends z.core.$ZodShape>(keys: Keys) => z._default(z.array(z.object(keys)), []);

/** A report of 64 MiB has about 2 million values. The cloud's responses have 100 levels at most. */
const LIMITS = { levels: 200, values: 5_000_000 };

// Only the keys that identify a finding are required.
const AUTHORED = { changed_by: z.optional(z.nullable(z.array(storedAuthor))) };
const SIDES = { desired: json, actual: json };
const entry = z.object({
  urn: text,
  drift: z.enum(VERDICTS),
  diff: z.record(text, z.object(SIDES)),
  desired: z._default(json, null),
  actual: z._default(json, null),
  terraform: z.optional(z.object({ state: text, address: text })),
  why: maybeText,
  ignored: maybeText,
  ignored_fields: z._default(z.record(text, text), {}),
  leaves: optionalList({ field: text, path: text, ...SIDES, changeable: z.enum(['yes', 'no', 'unknown']) }),
  unmanaged_fields: optionalList({
    path: text,
    before: json,
    actual: json,
    danger: maybeText,
    verdict: z._default(text, 'drift'),
    added_keys: z.optional(z.array(text)),
  }),
  deployed_fields: z._default(z.array(text), []),
  open_edits: z._default(z.array(text), []),
  last_execution_id: z.optional(z.union([z.number(), text])),
  ...AUTHORED,
});
const grants = optionalList({ resource: text, role: text, member: text, condition: json, ...AUTHORED });
const violations = optionalList({
  urn: text,
  policy: text,
  severity: z.enum(['error', 'warning']),
  why: maybeText,
  exempted: maybeText,
});
const ofDrift = z.object({ resources: z.array(entry), grants, violations });
const ofOrphans = z.object({
  orphans: z.array(z.object({ urn: text, stack: text, ...AUTHORED })),
  grants,
  unmanaged: optionalList({
    urn: maybeText,
    name: text,
    kind: maybeText,
    danger_details: z._default(z.array(z.object({ kind: z.enum(DANGER_KINDS), text })), []),
    used_by: z.nullish(z.array(z.object({ urn: maybeText, stack: maybeText, address: maybeText }))),
    ...AUTHORED,
  }),
});

/** Throws DiagnosticError. */
export async function readKnown({ host, command, flags }: Call, file: string): Promise<KnownFindings> {
  const name = `--known ${withoutPassword(file)}`;
  const hint = advice`write one with \`${finished(`infra ${command} --out report.json`)}\`; the first run takes no --known`;
  const refusal = (problem: string) => failure('FILE_UNREADABLE', `${name} ${problem}.`, hint);
  const bytes = await readBytes(resolve(host.cwd, file), name).catch((error: unknown) => {
    throw new DiagnosticError(diagnosticsOf(error).map((one) => ({ ...one, hint })));
  });
  const text = decodeText(bytes);
  if (text === null) throw refusal(NOT_TEXT);
  if (text.trim() === '') throw refusal('is empty');
  const exceeded = exceededLimit(Buffer.from(text), LIMITS);
  if (exceeded === 'levels') throw refusal(`is nested more than ${LIMITS.levels} levels deep`);
  if (exceeded === 'values') throw refusal(`has more than ${LIMITS.values / 1e6} million values`);
  const document = parsed(text);
  const isOfCommand = document['command'] === command;
  const findings =
    isOfCommand && (command === 'drift' ? await driftFindings(document, flags.strict) : orphansFindings(document));
  if (findings) return flags.who ? findings : findings.map((one) => ({ ...one, authors: undefined }));
  throw refusal(
    isOfCommand && document['error'] ? 'has only the error of a failed run' : `is no JSON report of ${command}`,
  );
}

/** The parser's message would quote the file, which may be a state or a key. */
function parsed(source: string): JsonObject {
  return objectOf(orNull(() => JSON.parse(source)));
}

/** `validate` stops at the first mistake. A list of millions of mistakes would exhaust the heap. */
function readAs<Report>(schema: z.ZodMiniType<Report>, document: unknown): Report | undefined {
  return z.validate(schema, document) ? schema.parse(document) : undefined;
}

/** A report does not say whether its run was strict, so it is read as this run would have judged it. */
async function driftFindings(document: JsonObject, isStrict: boolean): Promise<KnownFindings | undefined> {
  const report = readAs(ofDrift, document);
  if (report === undefined) return undefined;
  const catalogues = new ProviderCatalogues();
  if (report.grants.length > 0 || report.resources.some(({ drift }) => drift === 'modified'))
    await catalogues.loadAll();
  return [
    ...report.resources.flatMap((one) => {
      const findings = findingsOfEntry({ ...one, deployedPaths: isStrict ? [] : one.deployed_fields }, isStrict);
      const dangerous = findings.length === 0 ? [] : dangerousPaths(one, catalogues);
      return findings.map((finding) => ({
        ...trackedInEntry(one, finding),
        ...(!finding.isOpenEdit && marksOfShownField(one, finding)),
        place: one.terraform && addressMark(one.terraform),
        isDangerous: dangerous.includes(finding.path ?? ''),
      }));
    }),
    ...report.grants.flatMap((one) =>
      tracked(findingsOfGrant(one), one).map((finding) => ({
        ...finding,
        name: grantName(one),
        sort: 'unowned' as const,
        subject: showsHidden(one.member) ? undefined : sightMark(grantName(one)),
        place: sightMark(one.resource),
        isDangerous: [...catalogues.values()].some((catalogue) => catalogue.isDangerousGrant?.(one)),
      })),
    ),
    ...report.violations.flatMap((one) =>
      tracked(findingsOfViolation(one)).map((finding) => ({
        ...finding,
        name: violationName(one),
        sort: 'violation' as const,
        subject: one.urn,
      })),
    ),
  ];
}

/** The JSON names only the dangers of undeclared fields, so the declared ones are judged again. */
function dangerousPaths(one: z.infer<typeof entry>, catalogues: Catalogues): readonly string[] {
  const [provider = '', service, type = ''] = one.urn.split(':');
  const catalogue = one.drift === 'modified' ? catalogues.get(provider) : undefined;
  const sides = [objectOf(one.desired), objectOf(one.actual)] as const;
  // A URN has the resource's type, or the rest of it after the service.
  const types = [type, `${service}.${type}`];
  const dangers = catalogue ? types.flatMap((name) => dangersOfPastChange(catalogue, name, sides)) : [];
  const changed = differencesOf(one).map(({ path }) => path);
  const ofDeclared = dangers.flatMap(({ path, furtherPaths = [] }) => {
    const fields = [path ?? [], furtherPaths].flat().map(withoutPositions);
    const causes = changed.filter((other) => fields.some((field) => isRelated(field, withoutPositions(other))));
    return causes.length > 0 ? causes : changed;
  });
  return [...ofDeclared, ...one.unmanaged_fields.filter(({ danger }) => danger !== null).map(({ path }) => path)];
}

function orphansFindings(document: JsonObject): KnownFindings | undefined {
  const report = readAs(ofOrphans, document);
  if (report === undefined) return undefined;
  const lasting = lastingUsers(report.unmanaged);
  return [
    ...report.orphans.flatMap((one) =>
      tracked(findingsOfOrphan(one), one).map((finding) => ({
        ...finding,
        listedAs: { urn: one.urn, stack: one.stack },
      })),
    ),
    ...report.grants.flatMap((one) => tracked(findingsOfGrant(one), one)),
    ...report.unmanaged.flatMap((one) =>
      tracked(findingsOfUnmanaged(one), one).map((finding) => ({
        ...finding,
        dangers: one.danger_details,
        users: lasting(one.used_by),
        listedAs: { urn: one.urn, name: one.name, kind: one.kind },
      })),
    ),
  ];
}

function tracked(findings: readonly Finding[], { changed_by }: Authored = {}): readonly TrackedFinding[] {
  return findings.map(({ hash }) => ({ hash, authors: changed_by ?? undefined }));
}
