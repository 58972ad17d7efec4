import type { Cloud } from '../../../support/cloud/google.ts';

export type Line = readonly string[];
export type Runner = Pick<Cloud, 'run' | 'folder'>;

/** An applied playbook with a canary from each source of a hidden value, which somebody has since changed by hand. */
export interface CanaryProject {
  readonly cloud: string;
  readonly env: Readonly<Record<string, string>>;
  /** The playbook with its flags, on which a command without `lines` is run. */
  readonly book: Line;
  /** A line that ends in `--confirm` gets the digest of its plan. */
  readonly lines: Readonly<Record<string, readonly Line[]>>;
  /** A resource that the posts of `infra ci` must name. */
  readonly posted: string;
  /** Returns a function that gives the project as it was set up, with all its canaries. */
  opening(): () => Promise<{ cloud: Runner; endpoint: string; canaries: readonly string[] }>;
  /** The exceptions that docs/reference/secrets.md names. */
  shownBy(verb: string, line: Line): readonly string[];
}

export async function digestOf(cloud: Runner, verb: string, line: Line, env: CanaryProject['env']): Promise<string> {
  const argv = [verb === 'apply' ? 'plan' : verb, ...line.filter((word) => word !== '--confirm'), '--format', 'json'];
  const { stdout } = await cloud.run(argv, env);
  const { digest } = JSON.parse(stdout);
  if (typeof digest !== 'string') throw new Error(stdout);
  return digest;
}
