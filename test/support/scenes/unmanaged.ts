import { SHOP } from './watching.ts';

export const ZONE = `${SHOP}/zones/us-east1-b`;
export const names = ({ unmanaged }: { unmanaged: { name: string }[] }) =>
  unmanaged.map(({ name }) => name.replace(/.*\//, ''));
export const refusal = (status: number) =>
  ({ kind: 'respond', status, body: { error: { code: status, message: 'No.' } } }) as const;
