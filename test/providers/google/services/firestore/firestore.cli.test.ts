import { expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

it("creates a Firestore database's backup schedule, which needs no operation", async () => {
  const input = { parent: `${PROJECT}/databases/shop`, retention: '86400s', dailyRecurrence: {} };
  const { writes } = await applySteps(await openProject(), [
    google('daily', 'firestore.databases.backupSchedules.ensure', input),
  ]);
  expect(writes).toHaveLength(1);
});
