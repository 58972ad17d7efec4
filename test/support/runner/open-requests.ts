// A test that times out says only where it begins. This adds the HTTP requests that it was waiting for.
import { subscribe } from 'node:diagnostics_channel';
import type { TestContext } from 'vitest';

interface Message {
  readonly request: { readonly method: string; readonly origin: string; readonly path: string };
}

const open = new Map<Message['request'], 'not sent' | 'sent'>();

subscribe('undici:request:create', (message) => open.set((message as Message).request, 'not sent'));
subscribe('undici:client:sendHeaders', (message) => open.set((message as Message).request, 'sent'));
for (const end of ['undici:request:trailers', 'undici:request:error'])
  subscribe(end, (message) => open.delete((message as Message).request));

export function explainTimeout({ task }: TestContext): void {
  const error = task.result?.errors?.find(({ message }) => message?.startsWith('Test timed out'));
  if (error === undefined) return;
  const lines = [...open].map(([{ method, origin, path }, state]) => `${method} ${origin}${path} (${state})`);
  error.message += `\nOpen requests: ${lines.slice(0, 10).join(', ') || 'none'}.`;
  error.message += `\nThe process waits for: ${[...new Set(process.getActiveResourcesInfo())].join(', ')}.`;
}
