// A Cloud SQL instance with Google's deletion protection, and a database in it.
import type { Cloud } from '../cloud/google.ts';
import { google } from '../cloud/playbooks.ts';
import { PROJECT } from '../cloud/resources.ts';
import { Stacks } from '../cloud/stacks.ts';

export const FREE = { protect: false };

export const SQL = `${PROJECT}/instances/main`;
export const guard = (isOn: boolean) => ({ settings: { deletionProtectionEnabled: isOn } });
export const instance = (isOn = true) => google('main', 'sqladmin.instances.ensure', { name: SQL, ...guard(isOn) });
export const database = (tool = {}, verb = 'ensure') =>
  google('orders', `sqladmin.instances.databases.${verb}`, { name: `${SQL}/databases/orders` }, tool);
export const ageFacts = (cloud: Cloud) => new Stacks(cloud).rewriteFacts(({ own_release: _release, ...fact }) => fact);
