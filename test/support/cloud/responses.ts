import type { Cloud } from './google.ts';

export const flat = (text: string) => text.replace(/\s+/g, ' ');

export function respond(cloud: Cloud, path: string, status: number, body: object, method = 'GET'): void {
  cloud.emulator.addFault({ method, path, action: { kind: 'respond', status, body } });
}

export function disable(cloud: Cloud, path: string, service: string, project: string, method = 'GET'): void {
  const metadata = { service, consumer: `projects/${project}` };
  const details = [{ '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', metadata }];
  respond(cloud, path, 403, { error: { code: 403, message: 'Off.', details } }, method);
}
