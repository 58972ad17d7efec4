// The worlds of access. In one edit Ann's access moves, Bo leaves, and Cy joins.
export const ACCESS_CHOICES = {
  family: ['access'],
  /** The old form. A list is the dataset's `access`, and a closed group is an authoritative one. */
  from: ['from-step', 'from-protected', 'from-authoritative', 'from-list', 'from-group', 'from-closed-group'],
  to: ['to-step', 'to-list', 'to-other-role', 'to-project', 'to-group'],
  /** The first two move the access in one run, and the others with a run for each stack. */
  move: ['in-stack', 'in-environment', 'old-stack-first', 'new-stack-first'],
  /** The gain is Ann's new access, and the joiner is Cy. A kill comes after the first or second write. */
  trouble: ['smooth', 'gain-refused', 'joiner-refused', 'staging-fails', 'killed'],
} as const;

export type AccessWorld = {
  readonly [Dimension in keyof typeof ACCESS_CHOICES]: (typeof ACCESS_CHOICES)[Dimension][number];
};

export const isFromGroup = ({ from }: AccessWorld) => from === 'from-group' || from === 'from-closed-group';
export const isOneRun = ({ move }: AccessWorld) => move === 'in-stack' || move === 'in-environment';
/** Ann's grant stays the same, and only its declaration moves. */
export const keepsGrant = (world: AccessWorld) =>
  !isFromGroup(world) && (world.to === 'to-step' || world.to === 'to-list');

const IMPOSSIBLE: Readonly<Record<string, (world: AccessWorld) => boolean>> = {
  'the dataset has one list': ({ from, to }) => from === 'from-list' && to === 'to-list',
  'a revocation waits only for the gains of its own plan': (world) =>
    !keepsGrant(world) && !isOneRun(world) && (world.move === 'old-stack-first' || world.trouble !== 'smooth'),
  'a grant that exists is not refused': (world) => keepsGrant(world) && world.trouble === 'gain-refused',
  'a run of one stack has no staging': (world) => !isOneRun(world) && world.trouble === 'staging-fails',
};

export function accessWorlds(): AccessWorld[] {
  const all = ACCESS_CHOICES.from.flatMap((from) =>
    ACCESS_CHOICES.to.flatMap((to) =>
      ACCESS_CHOICES.move.flatMap((move) =>
        ACCESS_CHOICES.trouble.map((trouble) => ({ family: 'access' as const, from, to, move, trouble })),
      ),
    ),
  );
  return all.filter((world) => !Object.values(IMPOSSIBLE).some((rule) => rule(world)));
}
