import { rewordPublicParts, rewordSecretSafe, sentence } from '../../../core/command-hints.ts';
import { causeOf, type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { Secrets } from '../../../core/secrets/secret.ts';
import { ResolvedSecrets } from '../../../core/secrets/secret-sources.ts';
import { type Keys, mapLeaves, scalarTextsIn } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { type Json, type JsonObject, objectOf } from '../../../core/values/value.ts';
import type { WriteOperation, WriteResult } from '../../write-records.ts';
import type { Writing } from '../definition/define-resource.ts';
import { type Answer, failedRead, type Reads } from '../read-kit/cached-reads.ts';
import { CONVENTIONS, hostOf } from '../tables/conventions.ts';
import { encodeName } from '../tables/names.ts';
import { scrub, scrubRefusal } from '../transport/scrub-error-text.ts';
import { failed } from './results.ts';
import { retryingReads } from './send.ts';

/** The plain secrets of one write. */
export class OpenSecrets {
  readonly #values: ReadonlyMap<string, Json>;
  readonly #texts: readonly string[];

  constructor(values: ReadonlyMap<string, Json>, payloads: Iterable<string>) {
    this.#values = values;
    this.#texts = [...values.values(), ...payloads].flatMap(scalarTextsIn);
  }

  /**
   * Declared values with each secret back in its place. Use the result for requests alone. A number or a boolean
   * becomes a string where the field `takesString`.
   */
  fill(declared: JsonObject, takesString: (keys: Keys) => boolean = () => true): JsonObject {
    const filled = (keys: Keys) => {
      const value = this.#values.get(keys.join('.'));
      return (typeof value === 'number' || typeof value === 'boolean') && takesString(keys) ? String(value) : value;
    };
    return objectOf(mapLeaves(declared, (leaf, keys) => (isHidden(leaf) ? (filled(keys) ?? leaf) : leaf)));
  }

  /** Google's refusals may quote a secret, a part of it, or a live value that the request `carried`. */
  scrub(why: Diagnostic, carried: readonly Json[] = []): Diagnostic {
    const secrets = [...this.#texts, ...carried.flatMap(scalarTextsIn)].flatMap(withParts);
    const hide = (text: string) => scrub(text, secrets);
    // The hint keeps its parts only if hiding the secrets part by part gives the same text as hiding them in the whole.
    const hint = why.hint && rewordSecretSafe(why.hint, hide, rewordPublicParts(why.hint, hide));
    return { ...scrubRefusal(why, secrets), hint };
  }
}

function withParts(text: string): string[] {
  return [text, ...text.split(/\s+/), ...text.split(/[\s:@=;&]+/)];
}

/** Unwraps a step's secrets, and reads the payloads that they need. Nothing else reads a payload. */
export async function openSecrets(operation: WriteOperation, writing: Writing): Promise<Answer<OpenSecrets>> {
  const secrets: Secrets = (operation.change === 'delete' ? undefined : operation.declaration.secrets) ?? new Map();
  const resolved = new ResolvedSecrets(secrets, operation.desired);
  const payloads = new Map<string, string>();
  for (const version of resolved.versions) {
    const answer = await readPayload(version, retryingReads(writing));
    if (answer.kind === 'failed') return answer;
    payloads.set(version, answer.value);
  }
  const { issued } = operation;
  if (issued !== undefined) payloads.set(issued.id, String(issued.secret.reveal()));
  const values = new Map<string, Json>();
  try {
    for (const [path, secret] of secrets) values.set(path, resolved.reveal(secret, payloads) ?? '');
  } catch (error) {
    return failedRead(causeOf(error));
  }
  const [empty] = [...values].find(([, value]) => value === '') ?? [];
  if (empty !== undefined)
    return unusable(`"${empty}" is a secret, and it is empty.`, 'Give it a value, or leave it out.');
  return { kind: 'ok', value: new OpenSecrets(values, payloads.values()) };
}

/** Runs a write with its step's secrets, and keeps them out of its failure. */
export async function withOpenSecrets(
  operation: WriteOperation,
  writing: Writing,
  write: (secrets: OpenSecrets) => Promise<WriteResult>,
): Promise<WriteResult> {
  const secrets = await openSecrets(operation, writing);
  if (secrets.kind === 'failed') return failed(operation, secrets.why);
  const result = await write(secrets.value);
  return 'why' in result ? { ...result, why: secrets.value.scrub(result.why) } : result;
}

async function readPayload(version: string, reads: Reads): Promise<Answer<string>> {
  const { service: keeper, payloads } = CONVENTIONS.find((one) => one.payloads) ?? {};
  if (keeper === undefined || payloads === undefined) throw new TypeError('one service keeps secrets');
  const service = hostOf(keeper, `${keeper}.googleapis.com`, version);
  const answer = await reads.get({ service, method: 'GET', path: payloads.path(encodeName(version)) });
  if (answer.kind === 'failed') {
    const detail = sentence`The payload of ${version} could not be read. ${answer.why.detail}`;
    const hint =
      answer.status === 403 ? `Give the applying identity ${payloads.readerRole} on the secret.` : answer.why.hint;
    return { ...answer, why: { ...answer.why, detail, hint } };
  }
  const bytes = Buffer.from(payloads.base64In(answer.value), 'base64');
  const text = bytes.toString();
  if (text !== '' && Buffer.from(text).equals(bytes)) return { kind: 'ok', value: text };
  const detail = `The payload of ${version} is ${text === '' ? 'empty' : 'not UTF-8 text'}.`;
  return unusable(detail, 'Change the "revision" of its step to add a version.');
}

function unusable(detail: string, hint: string): Answer<never> {
  return failedRead(diagnostic('INVALID_VALUE', detail, { hint }));
}
