import { followPage } from '../support/reader.ts';

const APPLIED = 'Plan, digest, apply';

followPage('docs/concepts.md', {
  [APPLIED]: (reader) => reader.after('Playbooks and steps'),
  'The log, stacks and ownership': (reader) => reader.after(APPLIED),
  'What leaves the playbook leaves the cloud': async (reader) => {
    await reader.after(APPLIED);
    reader.removeStep('worker');
  },
  Drift: async (reader) => {
    await reader.after(APPLIED);
    await reader.type('infra apply shop.yaml --set deadline=60 --eventlog colleague.jsonl');
  },
});
