/** The folders of `npm test`: the layers' own tests, and the main job of each cloud. `npm run test:full` runs all others. */
export const QUICK_FOLDERS = [
  'test/core',
  'test/playbook',
  'test/policy',
  'test/eventlog',
  'test/providers',
  'test/engine',
  'test/views',
  'test/library',
  'test/e2e/main-job',
];
