// `databaseEncryption.state` is only the wish. `currentState` says whether GKE has rewritten the Secrets.
import { valueAt } from '../../../../core/value-paths.ts';
import type { WaitingRule } from '../../generic/model/kind-rules.ts';

export const unfinishedEncryption: WaitingRule = (cluster) => {
  const state = String(valueAt(cluster, 'databaseEncryption.currentState'));
  if (state.endsWith('_PENDING'))
    return { kind: 'in_progress', reason: "GKE is still rewriting the cluster's Secrets." };
  if (!state.endsWith('_ERROR')) return undefined;
  return {
    kind: 'ailing',
    // Deletions wait, because some Secrets may still need the former key.
    mayHaveFailed: true,
    reason: `GKE could not rewrite the cluster's Secrets: databaseEncryption.currentState is ${state}.`,
    hint: 'Keep the former key enabled. Fix the cause in databaseEncryption.lastOperationErrors, then repeat the update with gcloud.',
  };
};
