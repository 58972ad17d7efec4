import * as z from 'zod/mini';
import { failure } from '../../../core/diagnostics.ts';
import type { Secret } from '../../../core/secrets/secret.ts';
import { ResolvedSecrets } from '../../../core/secrets/secret-sources.ts';
import { scalarText } from '../../../core/values/value.ts';
import { secretPathsOf } from '../define-kind.ts';
import { failureOf, YcError } from '../yc/errors.ts';
import { runYc, type Yc } from '../yc/reads.ts';
import { listOf, oneDocument } from '../yc/response-schemas.ts';
import type { YcWrite } from './write.ts';

/** The result `name` of a Lockbox version: the secret, the version and the entry. */
const ENTRY = /^([a-z0-9]{3,50})\/([a-z0-9]{3,50})\/(.+)$/;

export const payloadRow = z.object({
  version_id: z.optional(z.string()),
  entries: listOf(z.object({ key: z.string(), text_value: z._default(z.string(), '') })),
});

/** Unwraps the step's secret inputs by their paths, and reads the payloads that they are made of. */
export async function revealSecrets({ yc, definition, operation }: YcWrite): Promise<ReadonlyMap<string, string>> {
  const { secrets = new Map<string, Secret>() } = operation.declaration;
  const resolved = new ResolvedSecrets(secrets, operation.desired);
  const payloads = new Map<string, string>();
  for (const name of resolved.versions) payloads.set(name, await readPayload(yc, name));
  const texts = new Map<string, string>();
  for (const field of definition.fields)
    for (const [path, secret] of [...secrets].filter(([one]) => secretPathsOf(field).includes(one))) {
      const text = scalarText(resolved.reveal(secret, payloads) ?? '');
      const wrong = text === '' ? 'is empty' : (field.secret?.(text) ?? null);
      if (wrong !== null) throw failure('INVALID_VALUE', `The secret "${path}" ${wrong}; nothing was sent.`);
      texts.set(path, text);
    }
  return texts;
}

/** Not through the tape: a recording must never hold a payload. */
async function readPayload(yc: Yc, name: string): Promise<string> {
  const [, secretId, versionId, key] = ENTRY.exec(name) ?? [];
  if (secretId === undefined || versionId === undefined)
    throw failure('SECRET_MISPLACED', 'A step of Yandex Cloud can only use the payload of a Lockbox version.');
  const words = ['lockbox', 'payload', 'get', '--id', secretId, '--version-id', versionId];
  const result = await runYc(yc, words, yc.settings.commandTimeout);
  const payload = result.isSuccess ? payloadRow.safeParse(oneDocument(result.stdout)).data : undefined;
  const entry = payload?.entries.find((one) => one.key === key);
  if (entry !== undefined && (payload?.version_id ?? versionId) === versionId) return entry.text_value;
  const why = failureOf(result, words);
  const hint = 'Give the applying identity lockbox.payloadViewer on the secret.';
  throw new YcError(`The payload of ${name}`, why.code === 'PERMISSION_DENIED' ? { ...why, hint } : why);
}
