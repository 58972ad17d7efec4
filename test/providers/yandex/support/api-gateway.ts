import { type Steps, specFor } from '../../../support/yandex-services/steps.ts';

export const GATEWAY = 'serverless api-gateway';
export const SPEC = specFor('/', 'd4eexample');

export const certificate = (name: string) =>
  ['certificatemanager.certificate', { name, domains: ['*.shop.example'] }] as const;
export const withGateway = (input: object): Steps => ({
  tls: certificate('tls'),
  next: certificate('next'),
  api: ['serverless.api_gateway', { name: 'api', spec: SPEC, ...input }],
});
