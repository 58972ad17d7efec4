import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';

export const database = (rootPassword: string, tool = {}) =>
  google('it', 'sqladmin.instances.ensure', { name: `${PROJECT}/instances/db`, rootPassword }, tool);
