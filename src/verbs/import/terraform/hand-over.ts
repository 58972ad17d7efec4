// How Terraform lets go of the imported resources. A team can't edit a module of a registry, and Terraform refuses a
// `removed` block for a resource that the configuration still declares. So a module call leaves whole, or not at all.

import { advice, type Hint, infra } from '../../../core/command-hints.ts';
import type { TerraformResource } from '../../../core/documents/terraform-import.ts';
import { groupBy } from '../../../core/graph.ts';
import { THIS_FILE } from '../../import.ts';

/** The steps of a `partial` resource run, but lack a value that their comments name. */
export type Standing = 'whole' | 'partial' | 'held' | 'left_out';

export interface HandOver {
  /** Terraform's `removed` blocks. */
  readonly removed: string;
  /** The resources that leave Terraform with their module call, and that no step applies. */
  readonly unmanaged: readonly { readonly address: string; readonly standing: Standing }[];
}

/** The root module's call that makes the block: `module.db` for `module.db.module.users.random_password.all`. */
export function moduleCallOf(block: string): string | null {
  return /^module\.[^.]+/.exec(block)?.[0] ?? null;
}

/**
 * The `removed` blocks with which Terraform lets go, and the resources that nobody manages then. A module call leaves
 * if a step manages any of its resources. A resource of the root module leaves if steps manage all of its instances,
 * because a `removed` block takes no instance key.
 */
export function handOverOf(
  resources: readonly TerraformResource[],
  standingOf: (resource: TerraformResource) => Standing,
): HandOver {
  const isManaged = (one: TerraformResource) => ['whole', 'partial'].includes(standingOf(one));
  const leaving = [...groupBy(resources, ({ block }) => moduleCallOf(block) ?? block)].filter(([from, all]) =>
    moduleCallOf(from) === null ? all.every(isManaged) : all.some(isManaged),
  );
  return {
    removed: leaving.map(([from]) => `removed {\n  from = ${from}\n  lifecycle { destroy = false }\n}\n`).join(''),
    unmanaged: leaving
      .flatMap(([, all]) => all.filter((one) => !isManaged(one)))
      .map((one) => ({ address: one.origin, standing: standingOf(one) })),
  };
}

const UNMANAGED = [
  'After the hand-over below, nobody manages these resources. Terraform forgets them with their module, and they stay as they are.',
  'Keep a copy of the state first: it may be the only place that has their keys and passwords.',
];
const LET_GO = advice`After \`${infra('adopt', THIS_FILE)}\`, replace each of these modules and resources in Terraform with its block below, and run terraform apply.`;

/** The playbook's last comment. */
export function handOverLines({ removed, unmanaged }: HandOver, completeCommands: (line: Hint) => string): string[] {
  if (removed === '') return [];
  const named = unmanaged.map(
    ({ address, standing }) => `  ${address}${standing === 'held' ? ', while its step is held' : ''}`,
  );
  return [
    ...(named.length === 0 ? [] : [...UNMANAGED, ...named, '']),
    completeCommands(LET_GO),
    ...removed.trimEnd().split('\n'),
  ];
}
