import { inputOf, playbook, projectStep } from '../../support.ts';

export const noting = (note: string, workload = '{}') =>
  playbook(projectStep(`{ note: ${note} }`) + projectStep('{}', 'db'), workload);

export const noteOf = async (note: string, workload?: string) =>
  (await inputOf(noting(note, workload)))['note'] ?? null;
export const template = (expression: string) => JSON.stringify(`{{ ${expression} }}`);
