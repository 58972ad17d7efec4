// A folder of Yandex Cloud with an unmanaged function that many people may call.
import { expect } from 'vitest';
import type { YcCloud } from '../cloud/yandex.ts';
import { NET, openConverged } from './yandex.ts';

export const account = (number: number) => `userAccount:aje${String(number).padStart(17, '0')}`;

/** `yc` answers a change of access only with its progress. */
export async function changeAccess(cloud: YcCloud, line: string): Promise<void> {
  await cloud.yc(...line.split(' ')).catch((error) => expect(String(error)).toContain('done'));
}

export function grantOnHook(cloud: YcCloud, role: string, subject: string): Promise<void> {
  return changeAccess(cloud, `serverless function add-access-binding --name hook --role ${role} --subject ${subject}`);
}

export async function openSharedFolder(given?: YcCloud): Promise<YcCloud> {
  const cloud = await openConverged([NET], given);
  await cloud.yc('serverless', 'function', 'create', '--name', 'hook');
  for (let number = 1; number <= 12; number++) await grantOnHook(cloud, 'functions.functionInvoker', account(number));
  return cloud;
}
