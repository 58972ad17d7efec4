import { refine } from '../../generic/model/refine.ts';

// The update method's description names column families only to say that it refuses them.
export const refinement = refine('bigtableadmin.instances.tables', {
  changes: {
    fixed: ['columnFamilies'],
    changedElsewhere: {
      columnFamilies: 'Change them with `cbt createfamily`, `cbt setgcpolicy` or `cbt deletefamily`, and plan again.',
    },
  },
});
