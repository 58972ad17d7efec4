// Reads the earlier report of `--known`.
import { resolve } from 'node:path';
import * as z from 'zod/mini';
import { advice, finished, hinted } from '../../core/advice.ts';
import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { VERDICTS } from '../../core/documents/enums.ts';
import {
  type Finding,
  findingsOfEntry,
  findingsOfGrant,
  findingsOfOrphan,
  findingsOfUnmanaged,
  findingsOfViolation,
  type KnownFindings,
} from '../../core/news/findings.ts';
import { decodeText } from '../../core/text/text-encoding.ts';
import { withoutPassword } from '../../core/text/urls.ts';
import { type JsonObject, objectOf } from '../../core/values/value.ts';
import { readBytes } from '../../playbook/files/read-bytes.ts';
import type { Call } from './call.ts';

const [text, maybeText, json] = [z.string(), z.nullable(z.string()), z.json()];
const optionalList = <Keys extends z.core.$ZodShape>(keys: Keys) => z._default(z.array(z.object(keys)), []);

// Only the keys that identify a finding are required, so that the reports of other releases open.
const SIDES = { desired: json, actual: json };
const entry = z.object({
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
const grants = optionalList({ resource: text, role: text, member: text, condition: json });
const violations = optionalList({
  urn: text,
  policy: text,
  severity: z.enum(['error', 'warning']),
  why: maybeText,
  exempted: maybeText,
});
const ofDrift = z.object({ resources: z.array(entry), grants, violations });
const ofOrphans = z.object({
  orphans: z.array(z.object({ urn: text, stack: text })),
  grants,
  unmanaged: optionalList({ urn: maybeText, name: text, kind: maybeText }),
});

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
  if (findings) return new Map(findings.map(({ hash }) => [hash, null]));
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
function driftFindings(document: JsonObject): readonly Finding[] | undefined {
  const report = ofDrift.safeParse(document).data;
  return (
    report && [
      ...report.resources.flatMap((one) => findingsOfEntry(one, true)),
      ...report.grants.flatMap(findingsOfGrant),
      ...report.violations.flatMap(findingsOfViolation),
    ]
  );
}

function orphansFindings(document: JsonObject): readonly Finding[] | undefined {
  const report = ofOrphans.safeParse(document).data;
  return (
    report && [
      ...report.orphans.flatMap(findingsOfOrphan),
      ...report.grants.flatMap(findingsOfGrant),
      ...report.unmanaged.flatMap(findingsOfUnmanaged),
    ]
  );
}
