import { type Cloud, cloudOf, ORG } from '../../support/cloud.ts';

export const P = 'projects/acme-logs';
export const open = (operationPolls = 1) =>
  cloudOf({ operationPolls, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });

export function answerOnce(cloud: Cloud, method: string, status: number, body: object): void {
  cloud.emulator.addFault({
    method,
    nth: 1,
    action: { kind: 'respond', status, body: status < 400 ? body : { error: { code: status, ...body } } },
  });
}
