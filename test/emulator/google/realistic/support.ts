import type { GoogleEmulatorOptions } from '../../../../src/emulator/google/server.ts';
import { FakeClock } from '../../../support/fake-clock.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { ACCOUNT, ORG, SEED, startEmulator } from '../support.ts';

export const PROJECT = 'projects/acme-web';
export const NUMBER = '555000111222';
const APIS =
  'cloudfunctions compute container essentialcontacts logging monitoring redis run secretmanager sqladmin vpcaccess';

/** A project with the usual APIs on the realistic emulator, whose time passes only in `wait`. */
export async function startRealistic({ knobs, ...options }: GoogleEmulatorOptions = {}) {
  const clock = closeAfterwards(new FakeClock());
  const services = APIS.split(' ').map((name) => `${name}.googleapis.com`);
  const projects = [{ projectId: 'acme-web', number: NUMBER, parent: ORG, billingAccountName: ACCOUNT, services }];
  const { emulator } = await startEmulator({
    seed: { ...SEED, projects },
    clock: clock.forEmulator,
    knobs: { realistic: true, ...knobs },
    ...options,
  });
  const wait = (seconds: number) => clock.advance(seconds * 1000);

  /** `line` is `METHOD service path`. */
  async function call(line: string, body?: object, token = 'admin') {
    const [method = '', service, path] = line.split(' ');
    const headers = { authorization: `Bearer ${token}`, 'x-forwarded-host': `${service}.googleapis.com` };
    const response = await fetch(`${emulator.url}/${path}`, {
      method,
      headers,
      body: body ? JSON.stringify(body) : null,
    });
    return { http: response.status, ...JSON.parse(await response.text()) };
  }

  /** Sends a write and polls after 5, 10, 20, ... seconds. Gives the refusal or the ended operation, and the time. */
  async function finish(line: string, body?: object, token = 'admin') {
    const [, service, path = ''] = line.split(' ');
    let operation = await call(line, body, token);
    let seconds = 0;
    while (operation.status === 'RUNNING' || (/operations\//.test(operation.name) && !operation.done)) {
      const pause = Math.max(5, seconds);
      wait(pause);
      seconds += pause;
      const link = operation.selfLink?.replace(/^https:..[^/]+./, '') ?? `${path.split('/')[0]}/${operation.name}`;
      operation = await call(`GET ${service} ${link}`);
    }
    return { ...operation, seconds };
  }

  return { emulator, wait, call, finish };
}
