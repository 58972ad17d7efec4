import { playbook, projectStep } from '../../support.ts';

export const noting = (note: string, workload = '{}') =>
  playbook(projectStep(`{ note: ${note} }`) + projectStep('{}', 'db'), workload);
