// Reads the earlier report of `--known`.
import { resolve } from 'node:path';
import * as z from 'zod/mini';
import { advice, finished, hinted } from '../../core/advice.ts';
import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { VERDICTS } from '../../core/documents/enums.ts';
import type { KnownFindings, TrackedFinding } from '../../core/news/findings.ts';
import { nightOfDrift, nightOfOrphans } from '../../core/news/night.ts';
import { decodeText } from '../../core/text/text-encoding.ts';
import { withoutPassword } from '../../core/text/urls.ts';
import { type JsonObject, objectOf } from '../../core/values/value.ts';
import { readBytes } from '../../playbook/files/read-bytes.ts';
import type { Call } from './call.ts';

const [text, maybeText, json] = [z.string(), z.nullable(z.string()), z.json()];
const optionalList = <Keys extends z.core.$ZodShape>(keys: Keys) => z._default(z.array(z.object(keys)), []);

// Only the keys that identify a finding are required, so that the reports of other releases open.
const SIDES = { desired: json, actual: json };
const terraform = z.optional(z.object({ state: text }));
const entry = z.object({
  terraform,
  urn: text,
  drift: z.enum(VERDICTS),
  diff: z.record(text, z.object(SIDES)),
  why: maybeText,
  ignored: maybeText,
  ignored_fields: z._default(z.record(text, text), {}),
  leaves: optionalList({ field: text, path: text, ...SIDES, changeable: z.enum(['yes', 'no', 'unknown']) }),
  unmanaged_fields: optionalList({
    path: text,
    before: json,
    actual: json,
    danger: maybeText,
    added_keys: z.optional(z.array(text)),
  }),
});
const grants = optionalList({ resource: text, role: text, member: text, condition: json, terraform });
const violations = optionalList({
  urn: text,
  policy: text,
  severity: z.enum(['error', 'warning']),
  why: maybeText,
  exempted: maybeText,
});
const OF_BOTH = {
  grants,
  not_checked: optionalList({ reason: text }),
  diagnostics: optionalList({
    code: text,
    severity: z.enum(['error', 'warning', 'note']),
    urn: maybeText,
    detail: text,
  }),
  known_unchecked: optionalList({ hash: text, name: z.optional(text), reads: z.optional(z.array(text)) }),
};
const ofDrift = z.object({ ...OF_BOTH, resources: z.array(entry), violations });
const ofOrphans = z.object({
  ...OF_BOTH,
  orphans: z.array(z.object({ urn: text, stack: text })),
  not_searched: z._default(z.array(text), []),
  unmanaged: optionalList({ urn: maybeText, name: text, kind: maybeText }),
});

// The JSON shows only by a name or path that a finding depends on the reads of a project.
const HOME = /^(?<home>projects\/[^/]+)/;
const INHERITED = /^project\.metadata\[.*/;

/** Throws DiagnosticError. */
export async function readKnown({ host, command }: Call, file: string): Promise<KnownFindings> {
  const name = `--known ${withoutPassword(file)}`;
  const hint = advice`write one with ${finished(`infra ${command} --out report.json`)}; the first run takes no --known`;
  const refusal = (problem: string) => failure('FILE_UNREADABLE', `${name} ${problem}.`, hint);
  const bytes = await readBytes(resolve(host.cwd, file), name).catch((error: unknown) => {
    throw new DiagnosticError(diagnosticsOf(error).map((one) => ({ ...one, ...hinted(hint) })));
  });
  const decoded = decodeText(bytes);
  if (decoded.kind !== 'text') throw refusal(decoded.problem);
  if (decoded.text.trim() === '') throw refusal('is empty');
  const document = parsed(decoded.text);
  const isOfCommand = document['command'] === command;
  const findings = isOfCommand && (command === 'drift' ? driftFindings : orphansFindings)(document);
  if (findings) return new Map(findings.map((one) => [one.hash, one]));
  throw refusal(
    isOfCommand && document['error'] ? 'has only the error of a failed run' : `is no JSON report of ${command}`,
  );
}

/** The parser's message would quote the file, which may be a state or a key. */
function parsed(source: string): JsonObject {
  try {
    return objectOf(JSON.parse(source));
  } catch {
    return {};
  }
}

/** A report does not say whether its run was strict, so each change of a modified resource is known. */
function driftFindings(document: JsonObject): readonly TrackedFinding[] | undefined {
  const report = ofDrift.safeParse(document).data;
  if (report === undefined) return undefined;
  const resources = report.resources.map((one) => ({
    ...one,
    hasStaleResult: one.why !== null,
    unmanaged_fields: one.unmanaged_fields.map((field) => ({ ...field, of: INHERITED.exec(field.path)?.[0] })),
  }));
  const { findings } = nightOfDrift({ ...report, resources, gaps: report.not_checked }, true);
  return [...findings, ...report.known_unchecked];
}

function orphansFindings(document: JsonObject): readonly TrackedFinding[] | undefined {
  const report = ofOrphans.safeParse(document).data;
  if (report === undefined) return undefined;
  const resources = report.unmanaged.map((one) => ({ ...one, ...HOME.exec(one.name)?.groups }));
  // The JSON does not say where a list has failed, so it may have been in each finding's home. A whole search has not.
  const failedKinds = [
    ...report.not_searched,
    ...(report.not_checked.some(({ reason }) => reason === 'unread_assets') ? ['assets'] : []),
    ...(report.diagnostics.some(({ severity }) => severity === 'error') ? ['everything'] : []),
  ];
  const homes = new Set(resources.map(({ name }) => HOME.exec(name)?.[0] ?? null));
  const failedLists = failedKinds.flatMap((kind) =>
    [null, ...(kind === 'everything' ? [] : homes)].map((place) => ({ kind, place, why: null })),
  );
  const { findings } = nightOfOrphans({ ...report, unmanaged: { resources, failedLists }, gaps: report.not_checked });
  return [...findings, ...report.known_unchecked];
}
