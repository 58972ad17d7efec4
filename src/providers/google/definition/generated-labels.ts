import { CONVENTIONS } from '../tables/conventions.ts';

/** The labels and annotations of Google's services and tools, and of Terraform's provider. */
const GENERATED_KEYS = [
  /^(goog-(?!ops-agent-policy)|batch-job-id$)/,
  ...CONVENTIONS.flatMap(({ generatedLabels }) => generatedLabels ?? []),
];

export function isGeneratedLabel(key: string): boolean {
  return GENERATED_KEYS.some((pattern) => pattern.test(key));
}
