import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';

const LARGEST_BODY = 10 * 1024 * 1024;
const LARGEST_UPLOAD = 65 * 1024 * 1024;
export const UPLOAD_PREFIX = /^\/upload(?=\/storage\/)/;

/** Bytes with their content type. */
export interface Media {
  readonly type: string;
  readonly bytes: Buffer;
}

export interface Answer {
  readonly status: number;
  readonly contentType: 'application/json' | 'text/html';
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string | Buffer;
}

export interface HttpRequest {
  readonly method: string;
  /** The path with its query. */
  readonly url: string;
  readonly path: string;
  readonly query: Readonly<Record<string, readonly string[]>>;
  readonly headers: IncomingHttpHeaders;
  /** Undefined when empty. */
  readonly bodyText: string | undefined;
  /** The body of a request to Cloud Storage's upload URL. */
  readonly upload?: Media | undefined;
}

export async function readRequest(request: IncomingMessage): Promise<HttpRequest | 'tooLarge'> {
  const bytes = await readBody(request, UPLOAD_PREFIX.test(request.url ?? '') ? LARGEST_UPLOAD : LARGEST_BODY);
  return bytes === 'tooLarge' ? bytes : parseRequest(request, bytes);
}

export function parseRequest(request: Pick<IncomingMessage, 'method' | 'url' | 'headers'>, bytes: Buffer): HttpRequest {
  const isUpload = UPLOAD_PREFIX.test(request.url ?? '');
  const upload = isUpload ? { type: request.headers['content-type'] ?? '', bytes } : undefined;
  const bodyText = bytes.length === 0 || isUpload ? undefined : bytes.toString('utf8');

  const { method = 'GET', url = '/', headers } = request;
  const [path = ''] = url.split('?', 1);
  // Without a prototype, because a parameter may be named `constructor`.
  const query: Record<string, string[]> = Object.create(null);
  for (const [key, value] of new URLSearchParams(url.slice(path.length + 1)))
    query[key] = [...(query[key] ?? []), value];
  return { method, url, path, query, headers, bodyText, upload };
}

/** An oversize body is still read to its end, so that the client can receive the error. */
function readBody(request: IncomingMessage, largest: number): Promise<Buffer | 'tooLarge'> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let size = 0;
    request.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size <= largest) chunks.push(chunk);
    });
    request.on('end', () => resolve(size > largest ? 'tooLarge' : Buffer.concat(chunks)));
    request.on('error', reject);
  });
}

export function jsonAnswer(status: number, value: unknown, pretty: boolean): Answer {
  const body = pretty ? `${JSON.stringify(value, null, 2)}\n` : JSON.stringify(value);
  return { status, contentType: 'application/json', body };
}

/** An error page of Google's front end. */
export function htmlAnswer(status: number, title: string, text: string): Answer {
  const body =
    `<!DOCTYPE html>\n<html lang=en>\n  <meta charset=utf-8>\n  <title>Error ${status} (${title})!!1</title>\n` +
    `  <p><b>${status}.</b> <ins>That’s an error.</ins>\n  <p>${text}  <ins>That’s all we know.</ins>\n`;
  return { status, contentType: 'text/html', body };
}

export function notFoundPage(path: string): Answer {
  const shown = path.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return htmlAnswer(404, 'Not Found', `The requested URL <code>${shown}</code> was not found on this server.`);
}

function writeHead(response: ServerResponse, answer: Answer): void {
  response.writeHead(answer.status, {
    'Content-Type': `${answer.contentType}; charset=UTF-8`,
    Vary: ['Origin', 'X-Origin', 'Referer'],
    Server: 'ESF',
    'Cache-Control': 'private',
    'X-Content-Type-Options': 'nosniff',
    'X-Frame-Options': 'SAMEORIGIN',
    'X-XSS-Protection': '0',
    'Content-Length': String(Buffer.byteLength(answer.body)),
    ...answer.headers,
  });
}

export function send(response: ServerResponse, answer: Answer): void {
  writeHead(response, answer);
  response.end(answer.body);
}

/** Announces the whole body, sends half of it and cuts the connection. */
export function sendTruncated(response: ServerResponse, answer: Answer): void {
  writeHead(response, answer);
  const bytes = Buffer.from(answer.body);
  response.write(bytes.subarray(0, Math.floor(bytes.length / 2)), () => response.destroy());
}
