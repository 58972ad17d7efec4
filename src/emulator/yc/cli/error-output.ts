import { randomBytes, randomUUID } from 'node:crypto';
import type { FakeYcKnobs } from '../options.ts';
import { ClientFailure, FlagFailure, LoginFailure, LookupFailure, PlainFailure, RpcFailure } from './failures.ts';

const SERVER_IDS = ['server-request-id', 'client-request-id', 'server-trace-id', 'client-trace-id'];
const CLIENT_IDS = ['client-trace-id'];
const RUNNING = 'execute command: run command: ';

/** The text for stderr. An error that the real `yc` does not have is thrown again. */
export function reportFailure(failure: unknown, words: string, knobs: FakeYcKnobs): string {
  const isOld = knobs.dialect === '0.x';
  if (failure instanceof PlainFailure) return `ERROR: ${failure.message}\n`;
  if (failure instanceof FlagFailure) return `ERROR: ${isOld ? '' : 'execute command: '}${failure.message}\n`;
  if (failure instanceof LookupFailure && isOld) return `ERROR: ${failure.message}\n${traceBlock(CLIENT_IDS, words)}`;
  if (failure instanceof ClientFailure) return `ERROR: ${isOld ? '' : RUNNING}${failure.message}\n`;
  if (!(failure instanceof RpcFailure)) throw failure;
  const ids = failure instanceof LoginFailure ? CLIENT_IDS : SERVER_IDS;
  return `ERROR: ${knobs.prefixRpcErrors ? RUNNING : ''}${failure.message}\n${traceBlock(ids, words)}`;
}

function traceBlock(names: readonly string[], words: string): string {
  const time = new Date().toISOString().replaceAll(':', '-').slice(0, 23);
  const file = ['yc', ...words.split(' ')].join('_');
  return [
    '',
    '',
    ...names.map((name) => `${name}: ${name === 'server-trace-id' ? serverTrace() : randomUUID()}`),
    '',
    `Use ${names.join(', ')} for investigation of issues in cloud support`,
    `If you are going to ask for help of cloud support, please send the following trace file: ~/.config/yandex-cloud/logs/${time}-${file}.txt`,
    '',
  ].join('\n');
}

function serverTrace(): string {
  const [one, other] = [randomBytes(8).toString('hex'), randomBytes(8).toString('hex')];
  return `${one}:${other}:${one}:1`;
}
