import { expect, test } from 'vitest';
import { PIPELINES } from '../../../../src/providers/google/services/deploy-pipeline-labels.ts';

test.each([
  ['managed-by=github-actions', 'GitHub Actions'],
  ['managed-by=google-cloud-deploy', 'Cloud Deploy'],
  ['gcb-trigger-id=7', 'Cloud Build'],
  ['deployment-tool=cli-firebase--functions', "Firebase's command line"],
  ['commit-sha=1a2b', 'a pipeline'],
  ['commit-sha=', undefined],
  ['deployment-tool=cli-gcloud', undefined],
  ['deployment-tool=console-cloud', undefined],
])('the label %s is left by %s', (text, name) => {
  expect(PIPELINES.find(({ label }) => label.test(text))?.name).toBe(name);
});
