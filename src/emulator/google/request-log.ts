import { createHash } from 'node:crypto';
import type { RecordedRequest } from './options.ts';
import type { HttpRequest } from './wire/http.ts';

const CREDENTIAL_PARAMETERS = ['access_token', 'oauth_token', 'key'];

/** The log's entry for a request. It never holds a credential. */
export function recordOf({ method, path, query, bodyText, headers }: HttpRequest): RecordedRequest {
  const { authorization } = headers;
  const authorized = authorization !== undefined;
  return {
    method,
    path,
    query: Object.fromEntries(Object.entries(query).filter(([name]) => !CREDENTIAL_PARAMETERS.includes(name))),
    body: bodyText === undefined ? undefined : jsonOrText(bodyText),
    status: 0,
    headers: {
      authorized,
      authorizationDigest: authorized
        ? createHash('sha256').update(authorization).digest('hex').slice(0, 12)
        : undefined,
      'x-goog-user-project': headers['x-goog-user-project']?.toString(),
      'user-agent': headers['user-agent'],
    },
  };
}

function jsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
