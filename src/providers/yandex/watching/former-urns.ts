/** The kinds whose URNs had another name up to release 0.12.0. An `ignore` entry may still have that. */
const FORMER_NAMES: Readonly<Record<string, string>> = {
  federation: 'iam:iam_workload_identity_oidc_federation',
  federated_credential: 'iam:iam_workload_identity_federated_credential',
};

/** `id` is the cloud's own, also for a child. */
export function formerUrns(kind: string, folderId: string, id: string): readonly string[] {
  const name = FORMER_NAMES[kind];
  return name === undefined ? [] : [`yandex:${name}:${folderId}/${id}`];
}
